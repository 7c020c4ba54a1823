# Violated: The application has processed every input below the committed offset of its group. Wrong here: a consumer commits its position while the application still processes the input
# The trace has 5 steps.
# See it happen: quorate replay traces/transactions/groups-skip-nothing.yaml

format: quorate-trace/2
property: groups-skip-nothing
says: "The application has processed every input below the committed offset of its group. Wrong here: a consumer commits its position while the application still processes the input"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-890 }, { transactionalId: b, protocol: KIP-890 } ],
    application: auto-commit, inputs: 1, autoCommit: anyTime }
  prompt: [ answers, coordinator, verification ]
  budgets: { transactionsBegun: 0, producerStarts: 0, coordinatorChanges: 0 }
found: { by: random, seed: 1, path: "6:0:0", runs: 31, steps: 179, shrunkFrom: 5, shortest: true }
where: { input: 0, offset: 1 }
steps:
  - action: FetchOffset # 1
    choice: { member: 1, broker: 0 }
    changes:
      members.1.position: none → 0
  - action: PollInput # 2
    choice: { member: 1 }
    changes:
      members.1.position: 0 → 1
      members.1.input: none → 0
      members.1.hasMoved: false → true
  - action: AutoCommit # 3
    choice: { member: 1 }
    changes:
      members.1.hasMoved: true → false
      calls.producer1: "none → {request: {kind: OffsetCommit, producer: 1, id: a, partition: __consu…"
  - action: HandleOffsetCommit # 4
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
  - action: CommitEntry # 5
    choice: { partition: __consumer_offsets-0 }
    changes:
      calls.producer1: "{request: {kind: OffsetCommit, producer: 1, id: a, partition: __consu… → none"
      logs.__consumer_offsets-0.highWatermark: 0 → 1
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 0, offset: 1}"
