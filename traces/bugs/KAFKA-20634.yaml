# KAFKA-20634: A group coordinator whose broker has become a follower acknowledges an offset that the new coordinator lacks.
# 1. The coordinator appends an offset. The commit waits for the high watermark.
# 2. Another broker becomes the coordinator without that record, and writes one of its own in the same place.
# 3. The first broker follows it, and its high watermark passes that place. Its coordinator is not unloaded yet, and responds to the commit with success.
# Fixed: The coordinator gets no high watermark once its broker has stopped leading. Its waiting commits fail when it is unloaded.
#
# Violated: KAFKA-20634: A group coordinator whose broker has become a follower acknowledges an offset that the new coordinator lacks.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/KAFKA-20634.yaml

format: quorate-trace/2
property: acknowledged-offsets-survive
says: "KAFKA-20634: A group coordinator whose broker has become a follower acknowledges an offset that the new coordinator lacks."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-890 }, { transactionalId: b, protocol: KIP-890 } ],
    application: commits-offsets, inputs: 1, waitingCommits: answeredAsFollower }
  budgets: { transactionsBegun: 0, producerStarts: 0, rebalances: 1, coordinatorChanges: 0, leaderChanges: 1 }
found: { by: exhaustive, states: 114, depth: 9, shortest: true }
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
      logs.__consumer_offsets-0.highWatermark: 0 → 1
  - action: AcknowledgeAppend # 8
    choice: { call: producer1 }
    changes:
      calls.producer1: "{request: {kind: OffsetCommit, producer: 1, id: a, partition: __consu… → none"
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 0, offset: 1}"
