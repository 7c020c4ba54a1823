# Violated: The group coordinator appends no offset of a member from an earlier generation. Wrong here: the group coordinator accepts anybody's offset in a transaction
# The trace has 6 steps.
# See it happen: quorate replay traces/transactions/removed-members-commit-nothing.yaml

format: quorate-trace/2
property: removed-members-commit-nothing
says: "The group coordinator appends no offset of a member from an earlier generation. Wrong here: the group coordinator accepts anybody's offset in a transaction"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-890 }, { transactionalId: b, protocol: KIP-890 } ],
    application: exactly-once, inputs: 1, txnOffsetCommit: anonymous }
  prompt: [ answers, coordinator, verification ]
  budgets: { transactionsBegun: 0, producerStarts: 0, rebalances: 1, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "2:0:0", runs: 20, steps: 234, shrunkFrom: 8, shortest: true }
where: { member: 1, generation: 1, present: 2, offset: 1 }
steps:
  - action: FetchOffset # 1
    choice: { member: 1, broker: 0 }
    changes:
      members.1.position: none → 0
  - action: MoveInputPartition # 2
    choice: { member: 2, broker: 0 }
    changes:
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: assignment, generation: 2, owner: 2}}"
      budgets.rebalances: 1 → 0
  - action: PollInput # 3
    choice: { member: 1 }
    changes:
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      members.1.position: 0 → 1
      members.1.input: none → 0
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: a, partition: orders-0, wr…"
      issued.transactions: 0 → 1
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
  - action: ReceiveRecord # 4
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.a.state.status: Empty → Ongoing
      coordinators.0.ids.a.state.partitions: "[] → [orders-0]"
      coordinators.0.ids.a.state.protocol: KIP-98 → KIP-890
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__transaction_state-0.highWatermark: 2 → 3
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      logs.orders-0.entries: "+ {epoch: 0, content: {kind: record, value: 1, input: 0, producerId: 1,…"
  - action: CommitEntry # 5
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
  - action: ReceiveRecord # 6
    choice: { call: producer1, broker: 0 }
    changes:
      coordinators.0.ids.a.state.partitions: "[orders-0] → [__consumer_offsets-0, orders-0]"
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 1}"
      logs.__transaction_state-0.highWatermark: 3 → 4
      logs.__transaction_state-0.entries: "+ {epoch: 0, content: {kind: state, id: a, state: {producerId: 1, produ…"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
