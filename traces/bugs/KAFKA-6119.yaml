# KAFKA-6119: A producer whose transaction has timed out can continue and commit it, without the records that the timeout has aborted.
# 1. A producer writes a record to one partition. The transaction times out, and the coordinator aborts it in the same epoch.
# 2. The producer does not know this, and adds a second partition. For the coordinator that starts a new transaction.
# 3. The commit succeeds, although the first record is aborted.
# Fixed: The abort after a timeout bumps the producer epoch, as the abort for a new producer does.
#
# Violated: KAFKA-6119: A producer whose transaction has timed out can continue and commit it, without the records that the timeout has aborted.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-6119.yaml

format: quorate-trace/2
property: commits-survive
says: "KAFKA-6119: A producer whose transaction has timed out can continue and commit it, without the records that the timeout has aborted."
model: transactions
baseline: defaults-2026
config:
  transactions: { producers: [ { protocol: KIP-890 } ], version: KIP-98, timeoutEpoch: kept }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { transactionsBegun: 1, producerStarts: 0, transactionTimeouts: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 232, depth: 9, shortest: true }
where: { what: aborted, transaction: 1, partition: orders-0 }
steps:
  - action: BeginTransaction # 1
    choice:
      producer: 1
      partitions:
        - orders-0
        - orders-1
      result: commit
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
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      calls.producer1.request.kind: Produce → AddPartitionsToTxn
      calls.producer1.request.partition: orders-0 → orders-1
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.protocol: KIP-98 → absent
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, producerId: 1, producerE…"
  - action: TimeOutTransaction # 4
    choice: { broker: 0, id: app }
    changes:
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      budgets.transactionTimeouts: 1 → 0
  - action: AppendMarker # 5
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareAbort → CompleteAbort
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 0, r…"
  - action: HandleAddPartitions # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[orders-0] → [orders-0, orders-1]"
      coordinators.0.ids.app.state.status: CompleteAbort → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-1]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 2, producerId: 1, producerEpoch: 0, sequence: 0…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ReceiveRecord # 7
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences: "{orders-0: 1} → {orders-0: 1, orders-1: 1}"
      producers.1.transaction.writes: "− {partition: orders-1, payload: {kind: record, value: 2}}"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-1 → absent
      calls.producer1.request.written: "{kind: record, value: 2, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      logs.orders-1.highWatermark: 0 → 1
      logs.orders-1.entries: "+ {epoch: 0, content: {kind: record, value: 2, producerId: 1, producerE…"
      history.begun.1.called: none → commit
  - action: HandleEndTxn # 8
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [orders-0, orders… → none"
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-1: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 5 → 6
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.1.hasSucceeded: false → true
