# KAFKA-18641: Auto commit commits the offsets of records that the application is still processing. If the consumer then crashes, the group skips them.
# 1. A poll returns an input, and moves the consumer's position.
# 2. The background thread commits that position. The application has not processed the input, and the next owner would start after it.
# Fixed: The background thread takes the position for an automatic commit only when a poll begins, and the poll waits for that.
#
# Violated: KAFKA-18641: Auto commit commits the offsets of records that the application is still processing. If the consumer then crashes, the group skips them.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-18641.yaml

format: quorate-trace/2
property: groups-skip-nothing
says: "KAFKA-18641: Auto commit commits the offsets of records that the application is still processing. If the consumer then crashes, the group skips them."
model: transactions
baseline: defaults-2026
config:
  kafka: { partitions: 1 }
  transactions: { producers: [ { transactionalId: a, protocol: KIP-890 }, { transactionalId: b, protocol: KIP-890 } ],
    application: auto-commit, inputs: 1, autoCommit: anyTime }
  prompt: [ answers, partitions ]
  budgets: { transactionsBegun: 0, producerStarts: 0, coordinatorChanges: 0 }
found: { by: exhaustive, states: 6, depth: 5, shortest: true }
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
      calls.producer1: "{request: {kind: OffsetCommit, producer: 1, id: a, partition: __consu… → none"
      logs.__consumer_offsets-0.highWatermark: 0 → 1
      logs.__consumer_offsets-0.entries: "+ {epoch: 0, content: {kind: offset, offset: 1, member: 1, generation: …"
      history.group.acknowledged: "none → {at: 0, leaderEpoch: 0, offset: 1}"
