# KAFKA-10527: A restarted quorum leader keeps leading in the same epoch, and reuses offsets that other logs already contain.
# 1. A follower fetches a record. The leader crashes before the record is on its disk.
# 2. The leader restarts without the record, and continues to lead.
# 3. Its next record has the same offset and epoch as the lost one, but different content.
# Fixed: A leader that restarts neither leads nor votes in the epoch in which it was the leader.
#
# Violated: KAFKA-10527: A restarted quorum leader keeps leading in the same epoch, and reuses offsets that other logs already contain.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-10527.yaml

format: quorate-trace/2
property: metadata-logs-match
says: "KAFKA-10527: A restarted quorum leader keeps leading in the same epoch, and reuses offsets that other logs already contain."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, restartedLeader: leads }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 458, depth: 6, shortest: true }
where: { offset: 4, epoch: 1 }
steps:
  - action: ExpireSession # 1
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  + {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
  - action: FetchMetadataLog # 2
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  + {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
  - action: CrashController # 3
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: true, …"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: RestartControllerWithoutTail # 4
    choice: { voter: 1 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.1.isUp: false → true
      quorum.1.role: unattached → leader
      quorum.1.onDisk: 3 → none
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  − {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: true, …"
      metadataLog.versions: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
      controller.voter: none → 1
      controller.isActive: false → true
  - action: DeleteTopic # 5
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
