# KAFKA-19690: A producer whose transaction times out while its record is verified gets INVALID_TXN_STATE, which is fatal for Kafka Streams.
# 1. The coordinator confirms the first record of a transaction. Then the transaction times out, and its abort marker bumps the epoch.
# 2. The leader finds its verification guard missing before it checks the epoch, and returns INVALID_TXN_STATE.
# Fixed: The leader checks the epoch before the verification guard, and returns INVALID_PRODUCER_EPOCH.
#
# Violated: KAFKA-19690: A producer whose transaction times out while its record is verified gets INVALID_TXN_STATE, which is fatal for Kafka Streams.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/KAFKA-19690.yaml

format: quorate-trace/2
property: producers-fail-for-a-reason
says: "KAFKA-19690: A producer whose transaction times out while its record is verified gets INVALID_TXN_STATE, which is fatal for Kafka Streams."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 } ], recordsPerTransaction: 1, fencedWhileVerified: stateError }
  prompt: [ answers, partitions, coordinator ]
  budgets: { transactionsBegun: 1, producerStarts: 0, transactionTimeouts: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 35, depth: 8, shortest: true }
where: { what: wrong reason, producer: 1, error: INVALID_TXN_STATE }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 1 → 0
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 2
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ReceiveRecord # 3
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr…"
  - action: VerifyPartition # 4
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader.stage: received → verified
  - action: TimeOutTransaction # 5
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.state.producerEpoch: 0 → 1
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      coordinators.0.ids.app.state.protocol: KIP-98 → KIP-890
      coordinators.0.ids.app.state.lastEpoch: none → 0
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      budgets.transactionTimeouts: 1 → 0
  - action: AppendMarker # 6
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareAbort → CompleteAbort
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.producer1.atLeader.hasGuard: true → false
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr… → absent"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: AppendVerifiedRecord # 7
    choice: { call: producer1 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.needsEpoch: false → true
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: verified, hasGuard: false} → none"
      history.begun.1.called: none → abort
      history.producerErrors: "{} → {1: INVALID_TXN_STATE}"
      history.misled: "absent → {producer: 1, error: INVALID_TXN_STATE}"
