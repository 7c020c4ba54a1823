# KAFKA-19999: A leader rejects a marker that a new coordinator repeats. The transaction stays prepared, and its transactional id cannot be used again.
# 1. A producer commits, and the leader appends the marker. The coordinator changes before it has written CompleteCommit.
# 2. The new coordinator finds PrepareCommit, and resends the marker. The leader knows that epoch already, and returns INVALID_PRODUCER_EPOCH.
# 3. The coordinator gives up. Each request for the id gets CONCURRENT_TRANSACTIONS from now on.
# Fixed: A leader appends a marker with the epoch that it knows if the producer has no open transaction there.
#
# Violated: KAFKA-19999: A leader rejects a marker that a new coordinator repeats. The transaction stays prepared, and its transactional id cannot be used again.
# The trace has 8 steps, and 2 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-19999.yaml

format: quorate-trace/2
property: transactions-end
says: "KAFKA-19999: A leader rejects a marker that a new coordinator repeats. The transaction stays prepared, and its transactional id cannot be used again."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, sameEpochMarker: refused }
  prompt: [ partitions, coordinator, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0 }
found: { by: exhaustive, states: 63, depth: 9, shortest: true }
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
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:…"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      calls.producer1.atCoordinator: none → 0
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ApplyTransactionState # 3
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 0, status: Ongoing, partitions:… → none"
      calls.producer1.atLeader.stage: received → appended
      calls.producer1.atLeader.hasGuard: true → absent
      calls.producer1.atLeader.offset: absent → 0
      calls.producer1.atCoordinator: 0 → none
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
  - action: AcknowledgeAppend # 4
    choice: { call: producer1 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 0} → none"
      history.begun.1.called: none → commit
  - action: HandleEndTxn # 5
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.app.pending: "none → {next: {producerId: 1, producerEpoch: 1, status: PrepareCommit, parti…"
      calls.producer1.atCoordinator: none → 0
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ApplyTransactionState # 6
    choice: { broker: 0, id: app }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences: "{orders-0: 1} → {}"
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.app.state.lastEpoch: none → 0
      coordinators.0.ids.app.pending: "{next: {producerId: 1, producerEpoch: 1, status: PrepareCommit, parti… → none"
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
  - action: AppendMarker # 7
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      calls.marker0/app/orders-0.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 1}"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: ChangeCoordinator # 8
    choice: { partition: __transaction_state-0, lost: 0 }
    changes:
      coordinators.0: "{epoch: 0, ids: {app: {state: {producerId: 1, producerEpoch: 1, statu… → none"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.leaderEpoch: 0 → 1
      budgets.coordinatorChanges: 1 → 0
healing:
  - action: LoadCoordinator # 1
    choice: { broker: 0 }
    changes:
      coordinators.0: "none → {epoch: 1, ids: {app: {state: {producerId: 1, producerEpoch: 1, statu…"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
  - action: AppendMarker # 2
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.hasGivenUp: absent → true
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
