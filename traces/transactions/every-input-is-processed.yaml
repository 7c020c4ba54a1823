# Violated: Once faults stop, every input has its output, if an application instance still runs. Wrong here: the application does not rewind after an abort
# The trace has 2 steps, and 9 after faults stop.
# See it happen: quorate replay traces/transactions/every-input-is-processed.yaml

format: quorate-trace/2
property: every-input-is-processed
says: "Once faults stop, every input has its output, if an application instance still runs. Wrong here: the application does not rewind after an abort"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-890 }, { transactionalId: b, protocol: KIP-890 } ],
    application: exactly-once, inputs: 1, afterAbort: readsOn }
  prompt: [ answers, coordinator, verification ]
  budgets: { transactionsBegun: 0, producerStarts: 0, applicationAborts: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 43, steps: 458, shrunkFrom: 11 }
where: { input: 0 }
steps:
  - action: FetchOffset # 1
    choice: { member: 1, broker: 0 }
    changes:
      members.1.position: none → 0
  - action: PollInputAndAbort # 2
    choice: { member: 1 }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.1.position: 0 → 1
      members.1.input: none → 0
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: a, partition: orders-0, wr…"
      issued.transactions: 0 → 1
      budgets.applicationAborts: 1 → 0
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
healing:
  - action: ReceiveRecord # 1
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.a.state.status: Empty → Ongoing
      coordinators.0.ids.a.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.a.state.protocol: KIP-98 → KIP-890
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, producerId: 1,…"
  - action: CommitEntry # 2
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
  - action: ReceiveRecord # 3
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.a.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
  - action: CommitEntry # 4
    choice: { partition: __consumer_offsets-0 }
    changes:
      producers.1.sequences.__consumer_offsets-0: absent → 1
      producers.1.transaction.writes: "− {partition: __consumer_offsets-0, payload: {kind: offset, offset: 1, …"
      producers.1.transaction.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: __consumer_offsets-0 → absent
      calls.producer1.request.written: "{kind: offset, offset: 1, member: 1, generation: 1, value: 2, produce… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → abort
      calls.producer1.atLeader: "{broker: 0, leaderEpoch: 0, stage: appended, offset: 0} → none"
      logs.__consumer_offsets-0.highWatermark: 0 → 1
      history.begun.1.called: none → abort
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 0, offset: 1}"
  - action: HandleEndTxn # 5
    choice: { call: producer1, broker: 0 }
    changes:
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences.orders-0: 1 → absent
      producers.1.sequences.__consumer_offsets-0: 1 → absent
      producers.1.transaction: "{number: 1, writes: [], result: abort, partitions: [__consumer_offset… → none"
      members.1.input: 0 → none
      coordinators.0.ids.a.state.producerEpoch: 0 → 1
      coordinators.0.ids.a.state.status: Ongoing → PrepareAbort
      coordinators.0.ids.a.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: a, identity: {producerId: 1… → none"
      calls.marker0/a/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: o…"
      calls.marker0/a/__consumer_offsets-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: _…"
      logs.__transaction_state-0.highWatermark: 4 → 5
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
  - action: AppendMarker # 6
    choice: { call: marker0/a/orders-0, broker: 0 }
    changes:
      calls.marker0/a/orders-0.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 1}"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: AppendMarker # 7
    choice: { call: marker0/a/__consumer_offsets-0, broker: 0 }
    changes:
      calls.marker0/a/__consumer_offsets-0.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 1}"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: marker, producerId: 1, producerEpoch: 1, r…"
  - action: CommitEntry # 8
    choice: { partition: orders-0 }
    changes:
      calls.marker0/a/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: o… → none"
      logs.orders-0.highWatermark: 1 → 2
  - action: CommitEntry # 9
    choice: { partition: __consumer_offsets-0 }
    changes:
      coordinators.0.ids.a.state.status: PrepareAbort → CompleteAbort
      coordinators.0.ids.a.state.partitions: "[__consumer_offsets-0, orders-0] → []"
      calls.marker0/a/__consumer_offsets-0: "{request: {kind: WriteTxnMarkers, coordinator: 0, id: a, partition: _… → none"
      logs.__transaction_state-0.highWatermark: 5 → 6
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      logs.__consumer_offsets-0.highWatermark: 1 → 2
