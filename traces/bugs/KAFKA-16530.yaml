# KAFKA-16530: A quorum leader that is being removed from the voters still counts itself, so a minority can commit a record.
# 1. There are four voters. One follower has a new record.
# 2. The leader is removed from the voters. Now two of the other three voters must have the record.
# 3. But the leader counts itself and that follower, and commits the record.
# Fixed: A leader counts itself only if it is a voter in the newest record.
#
# Violated: KAFKA-16530: A quorum leader that is being removed from the voters still counts itself, so a minority can commit a record.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-16530.yaml

format: quorate-trace/2
property: commits-reach-a-majority
says: "KAFKA-16530: A quorum leader that is being removed from the voters still counts itself, so a minority can commit a record."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 4, spareControllers: 0, removedLeader: counted }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    electionTimeouts: 0 }
found: { by: exhaustive, states: 228, depth: 5, shortest: true }
where: { offset: 4, voters: [ 2, 3, 4 ], holders: [ 2 ] }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 3
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.1.ends.2: 3 → 4
  - action: RemoveVoter # 4
    choice: { voter: 1 }
    changes:
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 1, startOffset: 0… → none"
      budgets.voterChanges: 1 → 0
      history.deletedTopicIds: "[] → [1]"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      metadataLog.committed: 3 → 4
      followers.1.position: 3 → 4
