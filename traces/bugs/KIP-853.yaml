# KIP-853: A static voter can still vote with a new disk or a different voter list, so the next leader can lack committed metadata.
# 1. The leader and one follower commit the deletion of a topic. The third controller has not fetched it yet.
# 2. The leader crashes, and starts again with an empty disk.
# 3. It votes for the third controller, which leads without the deletion.
# Fixed: In a dynamic quorum, a vote request names the directory id of the voter. A controller with another id rejects it. A static quorum still has the problem.
#
# Violated: KIP-853: A static voter can still vote with a new disk or a different voter list, so the next leader can lack committed metadata.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/KIP-853.yaml

format: quorate-trace/2
property: committed-metadata-stays
says: "KIP-853: A static voter can still vote with a new disk or a different voter list, so the next leader can lack committed metadata."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, voterIdentity: number }
  kafka: { brokers: 1, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } } }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, elections, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, controllerTailLosses: 0, controllerDiskLosses: 1, voterChanges: 0,
    electionTimeouts: 0 }
found: { by: exhaustive, states: 269, depth: 7, shortest: true }
where: { offset: 4, epoch: 1, controller: 3 }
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
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 1, startOffset: 0… → none"
      history.deletedTopicIds: "[] → [1]"
      quorum.1.ends.2: 3 → 4
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      followers.1.position: 3 → 4
  - action: CrashController # 4
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 4, 3: 3} → {}"
      quorum.1.onDisk: none → 4
      quorum.1.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: StandForElection # 5
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
      quorum.3.refusals: "[] → [2]"
  - action: RestartControllerWithoutDisk # 6
    choice: { voter: 1 }
    changes:
      budgets.controllerDiskLosses: 1 → 0
      history.lostVoterDisks: "absent → [{voter: 1, epoch: 1, lastRecord: {epoch: 1, offset: 4}}]"
      history.hasQuorumForked: absent → true
      quorum.1.isUp: false → true
      quorum.1.role: unattached → follower
      quorum.{1,2,3}.epoch: 1 → 2
      quorum.{1,3}.votedFor: 1 → 3
      quorum.{1,2,3}.leader: 1 → 3
      quorum.1.onDisk: 4 → none
      quorum.1.log.0.offset: 4 → -1
      quorum.1.log.0.metadata.brokers.1: "{epoch: 2, isFenced: false, isStopping: false} → absent"
      quorum.1.log.0.epoch: 1 → 0
      quorum.2.hasFetched: true → false
      quorum.3.role: prospective → leader
      quorum.3.votes: "[3] → []"
      quorum.3.refusals: "[2] → []"
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "[{offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
      controller.epoch: 1 → 2
      controller.voter: none → 3
      controller.sessions: "[1] → []"
