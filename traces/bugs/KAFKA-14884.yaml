# KAFKA-14884: A leader appends a record whose transaction was aborted while the verification response was in flight, which leaves a hanging transaction.
# 1. A leader receives the first record of a transaction. The coordinator confirms that the transaction includes the partition.
# 2. The producer gives up on the record, and aborts. The leader appends the abort marker.
# 3. Only now does the leader act on the coordinator's response, and append the record.
# Fixed: The leader sets a verification guard before it contacts the coordinator. A marker clears the guard, and the append fails without it.
#
# Violated: KAFKA-14884: A leader appends a record whose transaction was aborted while the verification response was in flight, which leaves a hanging transaction.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-14884.yaml

format: quorate-trace/2
property: open-transactions-are-listed
says: "KAFKA-14884: A leader appends a record whose transaction was aborted while the verification response was in flight, which leaves a hanging transaction."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 } ], recordsPerTransaction: 1, verificationGuard: none }
  prompt: [ answers, partitions, coordinator ]
  budgets: { transactionsBegun: 1, producerStarts: 0, failedSends: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 38, depth: 9, shortest: true }
where: { transaction: 1, partition: orders-0, offset: 1 }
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
  - action: GiveUpRecord # 3
    choice: { producer: 1 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.needsEpoch: false → true
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      calls.late1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      budgets.failedSends: 1 → 0
      history.begun.1.called: none → abort
  - action: ReceiveRecord # 4
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: received, hasGuard: true}"
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr…"
  - action: VerifyPartition # 5
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1.atLeader.stage: received → verified
  - action: HandleEndTxn # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → initialising
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      calls.producer1.request.kind: EndTxn → InitProducerId
      calls.producer1.request.result: abort → absent
      calls.producer1.request.protocol: KIP-98 → absent
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: AppendMarker # 7
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareAbort → CompleteAbort
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      calls.late1.atLeader.hasGuard: true → false
      verifications.0/orders-0/1: "{broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr… → absent"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 0, r…"
  - action: AppendVerifiedRecord # 8
    choice: { call: late1 }
    changes:
      calls.late1: "{request: {kind: Produce, producer: 1, id: app, partition: orders-0, … → none"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
