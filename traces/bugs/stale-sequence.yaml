# stale-sequence: With a KIP-98 producer, a late duplicate of a record makes the leader reject the first record of the next transaction as out of order.
# 1. The producer sends a record twice. One copy arrives, and the transaction ends.
# 2. The other copy arrives. The leader remembers its sequence number, and asks the coordinator, which rejects it.
# 3. The first record of the next transaction has the right sequence number. The leader rejects it, because it still waits for the lower one.
# Fixed: No fix is known, because the bug is unreported. In the model, a leader does not remember the sequence number of a batch that its log already has.
#
# Violated: stale-sequence: With a KIP-98 producer, a late duplicate of a record makes the leader reject the first record of the next transaction as out of order.
# The trace has 10 steps.
# See it happen: quorate replay traces/bugs/stale-sequence.yaml

format: quorate-trace/2
property: producers-fail-for-a-reason
says: "stale-sequence: With a KIP-98 producer, a late duplicate of a record makes the leader reject the first record of the next transaction as out of order."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 } ], recordsPerTransaction: 1 }
  prompt: [ answers, partitions, verification, coordinator ]
  budgets: { producerStarts: 0, lateRequests: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 193, depth: 11, shortest: true }
where: { producer: 1, error: OUT_OF_ORDER_SEQUENCE_NUMBER }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 0 → 1
      budgets.transactionsBegun: 2 → 1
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
  - action: RepeatRequest # 3
    choice: { call: producer1 }
    changes:
      calls.late1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      budgets.lateRequests: 1 → 0
  - action: ReceiveRecord # 4
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
      history.begun.1.called: none → commit
  - action: HandleEndTxn # 5
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.1.hasSucceeded: false → true
  - action: AppendMarker # 6
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareCommit → CompleteCommit
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 0, r…"
  - action: BeginTransaction # 7
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 8
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: CompleteCommit → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 1…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ReceiveRecord # 9
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1: "{request: {kind: Produce, producer: 1, id: app, partition: orders-0, … → none"
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr…"
  - action: ReceiveRecord # 10
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      producers.1.needsEpoch: false → true
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 1… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      history.begun.2.called: none → abort
      history.producerErrors: "{} → {1: OUT_OF_ORDER_SEQUENCE_NUMBER}"
