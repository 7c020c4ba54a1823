# KAFKA-9365: A consumer that has lost its partition can still commit an offset in a transaction, so a record is processed twice.
# 1. Two instances of an application have transactional ids of their own. The group moves the input partition to the second.
# 2. The second instance starts at the first input, because no offset is committed or pending.
# 3. The first has not learned of the move, and reads the same input. Both write an output, and both commit.
# Fixed: TxnOffsetCommit names the member and its generation, and the group coordinator checks both.
#
# Violated: KAFKA-9365: A consumer that has lost its partition can still commit an offset in a transaction, so a record is processed twice.
# The trace has 18 steps.
# See it happen: quorate replay traces/bugs/KAFKA-9365.yaml

format: quorate-trace/2
property: processed-once
says: "KAFKA-9365: A consumer that has lost its partition can still commit an offset in a transaction, so a record is processed twice."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-98 }, { transactionalId: b, protocol: KIP-98 } ],
    application: exactly-once, inputs: 1, txnOffsetCommit: anonymous }
  prompt: [ answers, partitions, coordinator, verification ]
  budgets: { transactionsBegun: 0, producerStarts: 0, rebalances: 1, coordinatorChanges: 0 }
found: { by: exhaustive, states: 2695, depth: 19, shortest: true }
where: { input: 0, times: 2 }
steps:
  - action: FetchOffset # 1
    choice: { member: 1, broker: 0 }
    changes:
      members.1.position: none → 0
  - action: MoveInputPartition # 2
    choice: { member: 2, broker: 0 }
    changes:
      logs.__consumer_offsets-0.highWatermark: 0 → 1
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: assignment, generation: 2, owner: 2}}"
      budgets.rebalances: 1 → 0
  - action: LearnAssignment # 3
    choice: { member: 2, broker: 0 }
    changes:
      members.2.generation: 0 → 2
      members.2.isOwner: false → true
  - action: FetchOffset # 4
    choice: { member: 2, broker: 0 }
    changes:
      members.2.position: none → 0
  - action: PollInput # 5
    choice: { member: 1 }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.1.position: 0 → 1
      members.1.input: none → 0
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: a, identity: {p…"
      issued.transactions: 0 → 1
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.a.state.status: Empty → Ongoing
      coordinators.0.ids.a.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
  - action: PollInput # 7
    choice: { member: 2 }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.2.position: 0 → 1
      members.2.input: none → 0
      calls.producer2: "none → {request: {kind: AddPartitionsToTxn, producer: 2, id: b, identity: {p…"
      issued.transactions: 1 → 2
      history.begun.2: "absent → {producer: 2, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 8
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.b.state.status: Empty → Ongoing
      coordinators.0.ids.b.state.partitions: "[] → [orders-0]"
      calls.producer2.request.kind: AddPartitionsToTxn → Produce
      calls.producer2.request.identity: "{producerId: 2, producerEpoch: 0} → absent"
      calls.producer2.request.written: "absent → {kind: record, value: 1, input: 0, producerId: 2, producerEpoch: 0, s…"
      calls.producer2.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: b, state: {producerId: 2, produ…"
  - action: ReceiveRecord # 9
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 0}}"
      calls.producer1.request.kind: Produce → AddPartitionsToTxn
      calls.producer1.request.partition: orders-0 → __consumer_offsets-0
      calls.producer1.request.written: "{kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s… → absent"
      calls.producer1.request.protocol: KIP-98 → absent
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      logs.orders-0.highWatermark: 0 → 1
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, producerId: 1,…"
  - action: HandleAddPartitions # 10
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      coordinators.0.ids.a.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
  - action: ReceiveRecord # 11
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      logs.__consumer_offsets-0.highWatermark: 1 → 2
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
      history.begun.1.called: none → commit
      history.group.acknowledged: "none → {at: 1, leaderEpoch: 0, offset: 1}"
  - action: HandleEndTxn # 12
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [__consumer_offse… → none"
      members.1.input: 0 → none
      coordinators.0.ids.a.state.status: Ongoing → PrepareCommit
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: a, identity: {producerId: 1… → none"
      calls.marker0/a/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: o…"
      calls.marker0/a/__consumer_offsets-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: _…"
      logs.__transaction_state-0.highWatermark: 5 → 6
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      history.begun.1.hasSucceeded: false → true
  - action: AppendMarker # 13
    choice: { call: marker0/a/orders-0, broker: 0 }
    changes:
      calls.marker0/a/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: o… → none"
      logs.orders-0.highWatermark: 1 → 2
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 0, r…"
  - action: ReceiveRecord # 14
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.sequences: "{} → {orders-0: 1}"
      producers.2.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 0}}"
      calls.producer2.request.kind: Produce → AddPartitionsToTxn
      calls.producer2.request.partition: orders-0 → __consumer_offsets-0
      calls.producer2.request.written: "{kind: record, value: 1, input: 0, producerId: 2, producerEpoch: 0, s… → absent"
      calls.producer2.request.protocol: KIP-98 → absent
      calls.producer2.request.identity: "absent → {producerId: 2, producerEpoch: 0}"
      logs.orders-0.highWatermark: 2 → 3
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, producerId: 2,…"
  - action: HandleAddPartitions # 15
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      coordinators.0.ids.b.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer2.request.kind: AddPartitionsToTxn → Produce
      calls.producer2.request.identity: "{producerId: 2, producerEpoch: 0} → absent"
      calls.producer2.request.written: "absent → {kind: offset, offset: 1, member: 2, generation: 2, value: 2, produce…"
      calls.producer2.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 6 → 7
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: b, state: {producerId: 2, produ…"
  - action: ReceiveRecord # 16
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.sequences.__consumer_offsets-0: absent → 1
      producers.2.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      calls.producer2.request.kind: Produce → EndTxn
      calls.producer2.request.partition: __consumer_offsets-0 → absent
      calls.producer2.request.written: "{kind: offset, offset: 1, member: 2, generation: 2, value: 2, produce… → absent"
      calls.producer2.request.identity: "absent → {producerId: 2, producerEpoch: 0}"
      calls.producer2.request.result: absent → commit
      logs.__consumer_offsets-0.highWatermark: 2 → 3
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 2, generation: …"
      history.begun.2.called: none → commit
      history.group.acknowledged.at: 1 → 2
  - action: HandleEndTxn # 17
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: inTransaction → ready
      producers.2.transaction: "{number: 2, writes: [], result: commit, partitions: [__consumer_offse… → none"
      members.2.input: 0 → none
      coordinators.0.ids.b.state.status: Ongoing → PrepareCommit
      calls.producer2: "{request: {kind: EndTxn, producer: 2, id: b, identity: {producerId: 2… → none"
      calls.marker0/b/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: b, partition: o…"
      calls.marker0/b/__consumer_offsets-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: b, partition: _…"
      logs.__transaction_state-0.highWatermark: 7 → 8
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: b, state: {producerId: 2, produ…"
      history.begun.2.hasSucceeded: false → true
  - action: AppendMarker # 18
    choice: { call: marker0/b/orders-0, broker: 0 }
    changes:
      calls.marker0/b/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: b, partition: o… → none"
      logs.orders-0.highWatermark: 3 → 4
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 2, producerEpoch: 0, r…"
