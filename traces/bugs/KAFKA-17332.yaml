# KAFKA-17332: A quorum leader counts records that a new voter has not written to disk, because this voter does not know its new role yet.
# 1. A controller that is not a voter fetches a record. The record is not on disk when the power fails.
# 2. The controller comes back without the record, and is added to the voters.
# 3. The leader still counts the record that the controller had fetched, and commits it.
# Fixed: Controllers write all fetched records to disk, whether they are voters or not.
#
# Violated: KAFKA-17332: A quorum leader counts records that a new voter has not written to disk, because this voter does not know its new role yet.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/KAFKA-17332.yaml

format: quorate-trace/2
property: commits-reach-a-majority
says: "KAFKA-17332: A quorum leader counts records that a new voter has not written to disk, because this voter does not know its new role yet."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 2, newcomerFlush: knownVoters, soleVoterFlush: beforeCommit,
    removedVoter: stands }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 2242, depth: 7, shortest: true }
where: { offset: 4, voters: [ 1, 2, 3 ], holders: [ 1 ] }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 3
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.1.ends.3: 3 → 4
  - action: CrashController # 4
    choice: { voter: 3 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.3.isUp: true → false
      quorum.3.role: follower → unattached
      quorum.3.hasFetched: true → false
  - action: RestartControllerWithoutTail # 5
    choice: { voter: 3 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.3.isUp: false → true
      quorum.3.onDisk: 0 → none
      quorum.3.log: "[{offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, mi… → [{offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, mi…"
      quorum.3.lacksLeaderEndpoint: absent → true
  - action: AddVoter # 6
    choice: { voter: 3 }
    changes:
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 1, startOffset: 0… → none"
      budgets.voterChanges: 1 → 0
      history.deletedTopicIds: "[] → [1]"
      quorum.2.log: "− {offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…  − {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: …"
      metadataLog.versions: "− {offset: 0, metadata: {brokers: {}, topics: {orders: {topicId: 1, min…  − {offset: 1, metadata: {brokers: {}, topics: {orders: {topicId: …"
      metadataLog.committed: 3 → 4
      followers.1.position: 3 → 4
