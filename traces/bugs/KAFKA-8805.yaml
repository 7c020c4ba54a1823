# KAFKA-8805: After a send fails permanently, the producer's sequence numbers have a gap, so the leader rejects its next record.
# 1. A producer gives up on a record that has not arrived. It cannot know that, so it does not use the sequence number again.
# 2. The application aborts, and begins its next transaction.
# 3. The leader expects the missing sequence number, and rejects the next record.
# Fixed: After the abort, the producer gets its next epoch with InitProducerId, and starts its sequence numbers at 0 again.
#
# Violated: KAFKA-8805: After a send fails permanently, the producer's sequence numbers have a gap, so the leader rejects its next record.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-8805.yaml

format: quorate-trace/2
property: producers-fail-for-a-reason
says: "KAFKA-8805: After a send fails permanently, the producer's sequence numbers have a gap, so the leader rejects its next record."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 } ], recordsPerTransaction: 1, epochAfterFailure: kept }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { producerStarts: 0, failedSends: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 70, depth: 9, shortest: true }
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
  - action: GiveUpRecord # 3
    choice: { producer: 1 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      calls.late1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      budgets.failedSends: 1 → 0
      history.begun.1.called: none → abort
  - action: HandleEndTxn # 4
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 1, writes: [], result: abort, partitions: [orders-0]} → none"
      coordinators.0.ids.app.state.status: Ongoing → PrepareAbort
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker0/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.1.hasSucceeded: false → true
  - action: AppendMarker # 5
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareAbort → CompleteAbort
      coordinators.0.ids.app.state.partitions: "[orders-0] → []"
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 0, r…"
  - action: BeginTransaction # 6
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 1 → 2
      budgets.transactionsBegun: 1 → 0
      history.begun.2: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 7
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: CompleteAbort → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 1…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ReceiveRecord # 8
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.result: commit → abort
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 1… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      verifications.0/orders-0/1: "absent → {broker: 0, leaderEpoch: 0, partition: orders-0, protocol: KIP-98, pr…"
      history.begun.2.called: none → abort
      history.producerErrors: "{} → {1: OUT_OF_ORDER_SEQUENCE_NUMBER}"
