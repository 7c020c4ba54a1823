# KAFKA-16144: The only voter of a quorum resigns every few seconds, because no other voter fetches from it.
# 1. There is one controller, and it elects itself.
# 2. No other voter fetches from it, so it resigns. Then it elects itself again.
# Fixed: The leader of a quorum with one voter does not wait for fetches.
#
# Violated: KAFKA-16144: The only voter of a quorum resigns every few seconds, because no other voter fetches from it.
# by 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-16144.yaml

property: quorum-leaders-stay
says: "KAFKA-16144: The only voter of a quorum resigns every few seconds, because no other voter fetches from it."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: raft, controllers: 1, checkQuorum: evenAlone }
  kafka:
    {
      brokers: 1,
      topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
      consumer: idle,
    }
  start: cold
  inFlight: kept
  diskReports: withControl
  prompt: [clients, control, checkpoints]
  budgets:
    {
      sessionExpiries: 0,
      cuts: 0,
      brokerCrashes: 0,
      slowFollowers: 0,
      records: 0,
      topicsCreated: 0,
      topicsDeleted: 0,
      configsAltered: 0,
      preferredElections: 0,
      controllerFailovers: 0,
      controllerCrashes: 0,
      controllerTailLosses: 0,
      voterChanges: 0,
      electionTimeouts: 0,
    }
found: { by: exhaustive, states: 3, depth: 3, shortest: true }
where: { controller: 1, epoch: 1, reaches: [1] }
steps:
  - action: StandForElection # 1
    choice: { voter: 1 }
    changes:
      quorum.1.role: unattached → leader
      quorum.1.epoch: 0 → 1
      quorum.1.votedFor: none → 1
      quorum.1.leader: none → 1
      quorum.1.log: "− {offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      metadataLog.versions.0.offset: 0 → 1
      metadataLog.versions.0.epoch: 0 → 1
      metadataLog.committed: 0 → 1
      controller.epoch: 0 → 1
      controller.voter: none → 1
      controller.isActive: false → true
  - action: ResignWithoutMajority # 2
    choice: { voter: 1 }
    changes:
      quorum.1.role: leader → resigned
      quorum.1.log: "+ {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…"
      controller.voter: 1 → none
      controller.isActive: true → false
