# Violated: Consumers can read at most one output for each input. Wrong here: a new owner does not wait for a pending offset
# The trace has 21 steps.
# See it happen: quorate replay traces/transactions/processed-once.yaml

format: quorate-trace/2
property: processed-once
says: "Consumers can read at most one output for each input. Wrong here: a new owner does not wait for a pending offset"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-890 }, { transactionalId: b, protocol: KIP-890 } ],
    application: exactly-once, inputs: 1, pendingOffsets: ignored }
  prompt: [ answers, coordinator, verification ]
  budgets: { transactionsBegun: 0, producerStarts: 0, rebalances: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "32:0:0", runs: 99, steps: 1717, shrunkFrom: 26, shortest: true }
where: { input: 0, times: 2 }
steps:
  - action: FetchOffset # 1
    choice: { member: 1, broker: 0 }
    changes:
      members.1.position: none → 0
  - action: PollInput # 2
    choice: { member: 1 }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.1.position: 0 → 1
      members.1.input: none → 0
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: a, partition: orders-0, wr…"
      issued.transactions: 0 → 1
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReceiveRecord # 3
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.a.state.status: Empty → Ongoing
      coordinators.0.ids.a.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.a.state.protocol: KIP-98 → KIP-890
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, producerId: 1,…"
  - action: CommitEntry # 4
    choice: { partition: orders-0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 0}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      calls.producer1.request.partition: orders-0 → __consumer_offsets-0
      calls.producer1.request.written.kind: record → offset
      calls.producer1.request.written.value: 1 → 2
      calls.producer1.request.written.input: 0 → absent
      calls.producer1.request.written.offset: absent → 1
      calls.producer1.request.written.member: absent → 1
      calls.producer1.request.written.generation: absent → 1
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 0} → none"
      logs.orders-0.highWatermark: 0 → 1
  - action: ReceiveRecord # 5
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.a.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
  - action: CommitEntry # 6
    choice: { partition: __consumer_offsets-0 }
    changes:
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      producers.1.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 0} → none"
      logs.__consumer_offsets-0.highWatermark: 0 → 1
      history.begun.1.called: none → commit
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 0, offset: 1}"
  - action: HandleEndTxn # 7
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences.orders-0: 1 → absent
      producers.1.sequences.__consumer_offsets-0: 1 → absent
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [__consumer_offse… → none"
      members.1.input: 0 → none
      coordinators.0.ids.a.state.producerEpoch: 0 → 1
      coordinators.0.ids.a.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.a.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: a, identity: {producerId: 1… → none"
      calls.marker0/a/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: o…"
      calls.marker0/a/__consumer_offsets-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: _…"
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
  - action: AppendMarker # 8
    choice: { call: marker0/a/orders-0, broker: 0 }
    changes:
      calls.marker0/a/orders-0.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 1}"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: CommitEntry # 9
    choice: { partition: orders-0 }
    changes:
      calls.marker0/a/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: o… → none"
      logs.orders-0.highWatermark: 1 → 2
  - action: MoveInputPartition # 10
    choice: { member: 2, broker: 0 }
    changes:
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: assignment, generation: 2, owner: 2}}"
      budgets.rebalances: 1 → 0
  - action: CommitEntry # 11
    choice: { partition: __consumer_offsets-0 }
    changes:
      logs.__consumer_offsets-0.highWatermark: 1 → 2
  - action: LearnAssignment # 12
    choice: { member: 2, broker: 0 }
    changes:
      members.2.generation: 0 → 2
      members.2.isOwner: false → true
  - action: FetchOffset # 13
    choice: { member: 2, broker: 0 }
    changes:
      members.2.position: none → 0
  - action: PollInput # 14
    choice: { member: 2 }
    changes:
      producers.2.status: ready → inTransaction
      producers.2.transaction: "none → {number: 2, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.2.position: 0 → 1
      members.2.input: none → 0
      calls.producer2: "none → {request: {kind: Produce, producer: 2, id: b, partition: orders-0, wr…"
      issued.transactions: 1 → 2
      history.begun.2: "absent → {producer: 2, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReceiveRecord # 15
    choice: { call: producer2, broker: 0 }
    changes:
      coordinators.0.ids.b.state.status: Empty → Ongoing
      coordinators.0.ids.b.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.b.state.protocol: KIP-98 → KIP-890
      calls.producer2.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 2}"
      logs.__transaction_state-0.highWatermark: 5 → 6
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: b, state: {producerId: 2, produ…"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, producerId: 2,…"
  - action: CommitEntry # 16
    choice: { partition: orders-0 }
    changes:
      producers.2.sequences: "{} → {orders-0: 1}"
      producers.2.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 0}}"
      producers.2.transaction.partitions: "[] → [orders-0]"
      calls.producer2.request.partition: orders-0 → __consumer_offsets-0
      calls.producer2.request.written.kind: record → offset
      calls.producer2.request.written.value: 1 → 2
      calls.producer2.request.written.input: 0 → absent
      calls.producer2.request.written.offset: absent → 1
      calls.producer2.request.written.member: absent → 2
      calls.producer2.request.written.generation: absent → 2
      calls.producer2.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 2} → none"
      logs.orders-0.highWatermark: 2 → 3
  - action: ReceiveRecord # 17
    choice: { call: producer2, broker: 0 }
    changes:
      coordinators.0.ids.b.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer2.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 2}"
      logs.__transaction_state-0.highWatermark: 6 → 7
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: b, state: {producerId: 2, produ…"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 2, generation: …"
  - action: CommitEntry # 18
    choice: { partition: __consumer_offsets-0 }
    changes:
      producers.2.sequences.__consumer_offsets-0: absent → 1
      producers.2.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      producers.2.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer2.request.kind: Produce → EndTxn
      calls.producer2.request.partition: __consumer_offsets-0 → absent
      calls.producer2.request.written: "{kind: offset, offset: 1, member: 2, generation: 2, value: 2, produce… → absent"
      calls.producer2.request.identity: "absent → {producerId: 2, producerEpoch: 0}"
      calls.producer2.request.result: absent → commit
      calls.producer2.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 2} → none"
      logs.__consumer_offsets-0.highWatermark: 2 → 3
      history.begun.2.called: none → commit
      history.group.acknowledged.at: 0 → 2
  - action: HandleEndTxn # 19
    choice: { call: producer2, broker: 0 }
    changes:
      producers.2.status: inTransaction → ready
      producers.2.identity.producerEpoch: 0 → 1
      producers.2.sequences.orders-0: 1 → absent
      producers.2.sequences.__consumer_offsets-0: 1 → absent
      producers.2.transaction: "{number: 2, writes: [], result: commit, partitions: [__consumer_offse… → none"
      members.2.input: 0 → none
      coordinators.0.ids.b.state.producerEpoch: 0 → 1
      coordinators.0.ids.b.state.status: Ongoing → PrepareCommit
      coordinators.0.ids.b.state.lastEpoch: none → 0
      calls.producer2: "{request: {kind: EndTxn, producer: 2, id: b, identity: {producerId: 2… → none"
      calls.marker0/b/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: b, partition: o…"
      calls.marker0/b/__consumer_offsets-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: b, partition: _…"
      logs.__transaction_state-0.highWatermark: 7 → 8
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: b, state: {producerId: 2, produ…"
      history.begun.2.hasSucceeded: false → true
      history.identities.2: "+ {producerId: 2, producerEpoch: 1}"
  - action: AppendMarker # 20
    choice: { call: marker0/b/orders-0, broker: 0 }
    changes:
      calls.marker0/b/orders-0.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 3}"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 2, producerEpoch: 1, r…"
  - action: CommitEntry # 21
    choice: { partition: orders-0 }
    changes:
      calls.marker0/b/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: b, partition: o… → none"
      logs.orders-0.highWatermark: 3 → 4
