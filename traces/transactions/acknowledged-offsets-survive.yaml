# Violated: Every later group coordinator has the record of an acknowledged offset. Wrong here: a deposed group coordinator responds based on its high watermark as a follower
# The trace has 7 steps.
# See it happen: quorate replay traces/transactions/acknowledged-offsets-survive.yaml

format: quorate-trace/2
property: acknowledged-offsets-survive
says: "Every later group coordinator has the record of an acknowledged offset. Wrong here: a deposed group coordinator responds based on its high watermark as a follower"
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-890 }, { transactionalId: b, protocol: KIP-890 } ],
    application: commits-offsets, inputs: 1, waitingCommits: answeredAsFollower }
  prompt: [ answers, coordinator, verification ]
  budgets: { transactionsBegun: 0, producerStarts: 0, rebalances: 1, coordinatorChanges: 0, leaderChanges: 1 }
found: { by: random, seed: 1, path: "140:0:0", runs: 641, steps: 5815, shrunkFrom: 7, shortest: true }
where: { offset: 1 }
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
  - action: ProcessInput # 3
    choice: { member: 1 }
    changes:
      members.1.input: 0 → none
      calls.producer1: "none → {request: {kind: OffsetCommit, producer: 1, id: a, partition: __consu…"
      history.group.processed: "{} → {0: 1}"
  - action: HandleOffsetCommit # 4
    choice: { call: producer1, broker: 0 }
    changes:
      calls.producer1.atLeader: "none → {broker: 0, leaderEpoch: 0, stage: appended, offset: 0}"
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
  - action: ChangeLeader # 5
    choice: { partition: __consumer_offsets-0, lost: 1 }
    changes:
      logs.__consumer_offsets-0.leaderEpoch: 0 → 1
      logs.__consumer_offsets-0.entries: "− {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
      budgets.leaderChanges: 1 → 0
  - action: MoveInputPartition # 6
    choice: { member: 2, broker: 0 }
    changes:
      logs.__consumer_offsets-0.entries: "+ {epoch: 1, content: {kind: assignment, generation: 2, owner: 2}}"
      budgets.rebalances: 1 → 0
  - action: CommitEntry # 7
    choice: { partition: __consumer_offsets-0 }
    changes:
      calls.producer1: "{request: {kind: OffsetCommit, producer: 1, id: a, partition: __consu… → none"
      logs.__consumer_offsets-0.highWatermark: 0 → 1
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 0, offset: 1}"
