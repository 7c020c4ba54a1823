# KAFKA-16144: The only voter of a quorum resigns every few seconds, because no other voter fetches from it.
# 1. There is one controller, and it elects itself.
# 2. No other voter fetches from it, so it resigns. Then it elects itself again.
# Fixed: The leader of a quorum with one voter does not wait for fetches.
#
# Violated: KAFKA-16144: The only voter of a quorum resigns every few seconds, because no other voter fetches from it.
# The trace has 1 step.
# See it happen: quorate replay traces/bugs/KAFKA-16144.yaml

format: quorate-trace/2
property: quorum-leaders-stay
says: "KAFKA-16144: The only voter of a quorum resigns every few seconds, because no other voter fetches from it."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: raft, controllers: 1, checkQuorum: evenAlone, votersAfterTruncation: skipped,
    defeatedCandidate: stands, lateAcknowledgement: fails, unknownEndpoints: fails, unattachedFetch: fails,
    elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange }
  start: cold
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 2, depth: 2, shortest: true }
where: { controller: 1, epoch: 1, reaches: [ 1 ] }
steps:
  - action: ResignWithoutMajority # 1
    choice: { voter: 1 }
    changes:
      quorum.1.role: leader → resigned
      quorum.1.log: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      controller.voter: 1 → none
      controller.isActive: true → false
