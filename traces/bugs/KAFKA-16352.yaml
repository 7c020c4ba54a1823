# KAFKA-16352: A marker response from an earlier coordinator epoch leaves a transaction prepared until the next failover.
# 1. The coordinator sends a marker, and resigns while it is in flight. The same broker becomes the coordinator again. It loads the prepared transaction, and resends the marker.
# 2. The response to the first marker arrives. It belongs to an old epoch, so the coordinator removes the pending completion of the id. But that one belongs to the new epoch.
# 3. The second marker is written too, and nobody writes the Complete state. Every request for the id gets CONCURRENT_TRANSACTIONS.
# Fixed: Each marker carries the pending completion that it belongs to. Its response can remove only that one.
#
# Violated: KAFKA-16352: A marker response from an earlier coordinator epoch leaves a transaction prepared until the next failover.
# The trace has 5 steps, and 2 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-16352.yaml

format: quorate-trace/2
property: transactions-end
says: "KAFKA-16352: A marker response from an earlier coordinator epoch leaves a transaction prepared until the next failover."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, oldMarkerAnswer: cancelsCompletion }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, lateMarkers: 1 }
found: { by: exhaustive, states: 65, depth: 7, shortest: true }
where: { what: an unfinished id, id: app, status: PrepareCommit }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 1 → 0
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReceiveRecord # 2
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.1.called: none → commit
  - action: HandleEndTxn # 3
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences: "{orders-0: 1} → {}"
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.app.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
  - action: RepeatMarker # 4
    choice: { call: marker0/app/orders-0 }
    changes:
      calls.late1: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      budgets.lateMarkers: 1 → 0
  - action: ChangeCoordinator # 5
    choice: { partition: __transaction_state-0, lost: 0 }
    changes:
      coordinators.0.epoch: 0 → 1
      coordinators.0.ids.app.state.lastEpoch: 0 → none
      calls.marker0/app/orders-0.request.marker.coordinatorEpoch: 0 → 1
      logs.__transaction_state-0.leaderEpoch: 0 → 1
      budgets.coordinatorChanges: 1 → 0
healing:
  - action: AppendMarker # 1
    choice: { call: late1, broker: 0 }
    changes:
      coordinators.0.ids.app.hasGivenUp: absent → true
      calls.late1: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: AppendMarker # 2
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.orders-0.highWatermark: 2 → 3
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
