# KAFKA-19446: A late duplicate marker closes the producer's next transaction. So consumers see records that the application never commits.
# 1. A producer commits. The coordinator bumps the epoch and sends a marker with it, twice. One copy arrives.
# 2. The producer writes a record of its next transaction, in that same epoch.
# 3. The other copy arrives, and commits that record.
# Fixed: A marker names the protocol of its transaction. With KIP-890, a leader rejects a marker that has the epoch of the open transaction.
#
# Violated: KAFKA-19446: A late duplicate marker closes the producer's next transaction. So consumers see records that the application never commits.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-19446.yaml

format: quorate-trace/2
property: only-committed-is-visible
says: "KAFKA-19446: A late duplicate marker closes the producer's next transaction. So consumers see records that the application never commits."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1, sameEpochMarker: appended }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { producerStarts: 0, lateMarkers: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 73, depth: 9, shortest: true }
where: { transaction: 2, partition: orders-0, offset: 2 }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 2 → 1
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
  - action: BeginTransaction # 4
    choice: { producer: 1, partitions: [ orders-0 ], result: abort }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReceiveRecord # 5
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p…"
  - action: RepeatMarker # 6
    choice: { call: marker0/app/orders-0 }
    changes:
      calls.late1: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      budgets.lateMarkers: 1 → 0
  - action: AppendMarker # 7
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: PrepareCommit → Ongoing
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 1, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 1}"
      calls.producer1.request.result: absent → abort
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: received, hasGuard: true} → none"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-890, p… → absent"
      logs.__transaction_state-0.highWatermark: 3 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…  + {epoch: 0, content: {kind: state, id: app, state: {producerId: …"
      logs.orders-0.highWatermark: 1 → 3
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…  + {epoch: 0, content: {kind: record, value: 1, producerId: 1, pro…"
      history.begun.2.called: none → abort
  - action: AppendMarker # 8
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.orders-0.highWatermark: 3 → 4
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
