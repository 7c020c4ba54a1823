# KAFKA-15312: After a power failure, a controller has an empty snapshot, although it has already deleted the records that the snapshot should contain.
# 1. A controller writes a snapshot, renames the file, and deletes the records that it contains.
# 2. The power fails before the operating system has written the content. The controller has an empty snapshot, and does not start.
# Fixed: The content of the file is forced to disk before the file gets its final name.
#
# Violated: KAFKA-15312: After a power failure, a controller has an empty snapshot, although it has already deleted the records that the snapshot should contain.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-15312.yaml

format: quorate-trace/2
property: snapshots-cover-the-start
says: "KAFKA-15312: After a power failure, a controller has an empty snapshot, although it has already deleted the records that the snapshot should contain."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, snapshotFlush: later }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, voterChanges: 0,
    electionTimeouts: 0 }
found: { by: exhaustive, states: 8, depth: 3, shortest: true }
where: { controller: 1 }
steps:
  - action: CrashController # 1
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: LoseSnapshot # 2
    choice: { voter: 1 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.1.lacksSnapshot: absent → true
