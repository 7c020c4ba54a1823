# Violated: Once faults stop, no offset stays pending, and only the owner of the input partition reads it. Wrong here: the group coordinator does not verify the offsets of transactions
# The trace has 7 steps, and 9 after faults stop.
# See it happen: quorate replay traces/transactions/groups-go-on.yaml

format: quorate-trace/2
property: groups-go-on
says: "Once faults stop, no offset stays pending, and only the owner of the input partition reads it. Wrong here: the group coordinator does not verify the offsets of transactions"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { protocol: KIP-98 } ], verification: recordsOnly, application: exactly-once, inputs: 1 }
  prompt: [ answers, coordinator, verification ]
  budgets: { transactionsBegun: 0, producerStarts: 0, lateRequests: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "853:0:0", runs: 2044, steps: 25432, shrunkFrom: 16 }
where: { what: a pending offset }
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
      calls.producer1: "none → {request: {kind: AddPartitionsToTxn, producer: 1, id: app, identity: …"
      issued.transactions: 0 → 1
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: HandleAddPartitions # 3
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.0.ids.app.state.status: Empty → Ongoing
      coordinators.0.ids.app.state.partitions: "[] → [orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 1 → 2
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: ReceiveRecord # 4
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, producerId: 1,…"
  - action: CommitEntry # 5
    choice: { partition: orders-0 }
    changes:
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1, input: 0}}"
      calls.producer1.request.kind: Produce → AddPartitionsToTxn
      calls.producer1.request.partition: orders-0 → __consumer_offsets-0
      calls.producer1.request.written: "{kind: record, value: 1, input: 0, producerId: 1, producerEpoch: 0, s… → absent"
      calls.producer1.request.protocol: KIP-98 → absent
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 0} → none"
      logs.orders-0.highWatermark: 0 → 1
  - action: HandleAddPartitions # 6
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      coordinators.0.ids.app.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.request.kind: AddPartitionsToTxn → Produce
      calls.producer1.request.identity: "{producerId: 1, producerEpoch: 0} → absent"
      calls.producer1.request.written: "absent → {kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce…"
      calls.producer1.request.protocol: absent → KIP-98
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
  - action: RepeatRequest # 7
    choice: { call: producer1 }
    changes:
      calls.late1: "none → {request: {kind: Produce, producer: 1, id: app, partition: __consumer…"
      budgets.lateRequests: 1 → 0
healing:
  - action: ReceiveRecord # 1
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
  - action: CommitEntry # 2
    choice: { partition: __consumer_offsets-0 }
    changes:
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 0} → none"
      logs.__consumer_offsets-0.highWatermark: 0 → 1
      history.begun.1.called: none → commit
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 0, offset: 1}"
  - action: HandleEndTxn # 3
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [__consumer_offse… → none"
      members.1.input: 0 → none
      coordinators.0.ids.app.state.status: Ongoing → PrepareCommit
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.{marker0/app/orders-0,marker0/app/__consumer_offsets-0}: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:…"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      history.begun.1.hasSucceeded: false → true
  - action: AppendMarker # 4
    choice: { call: marker0/app/orders-0, broker: 0 }
    changes:
      calls.marker0/app/orders-0.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 1}"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 0, r…"
  - action: AppendMarker # 5
    choice: { call: marker0/app/__consumer_offsets-0, broker: 0 }
    changes:
      calls.marker0/app/__consumer_offsets-0.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 1}"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 0, r…"
  - action: CommitEntry # 6
    choice: { partition: orders-0 }
    changes:
      calls.marker0/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.orders-0.highWatermark: 1 → 2
  - action: ReceiveRecord # 7
    choice: { call: late1, broker: 0 }
    changes:
      calls.late1: "{request: {kind: Produce, producer: 1, id: app, partition: __consumer… → none"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
  - action: CommitEntry # 8
    choice: { partition: __consumer_offsets-0 }
    changes:
      coordinators.0.ids.app.state.status: PrepareCommit → CompleteCommit
      coordinators.0.ids.app.state.partitions: "[__consumer_offsets-0, orders-0] → []"
      calls.marker0/app/__consumer_offsets-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: app, partition:… → none"
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: app, state: {producerId: 1, pro…"
      logs.__consumer_offsets-0.highWatermark: 1 → 2
  - action: CommitEntry # 9
    choice: { partition: __consumer_offsets-0 }
    changes:
      logs.__consumer_offsets-0.highWatermark: 2 → 3
