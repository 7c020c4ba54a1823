# unflushed-commit: The only voter of a quorum commits a record before it is on disk, so a power failure can undo an acknowledged change.
# 1. The only controller commits a record, and brokers act on it.
# 2. The power fails before the record is on disk.
# 3. The controller comes back without the record.
# Fixed: No fix is known, because the bug is unreported. In the model, the voter writes the record to disk first.
#
# Violated: unflushed-commit: The only voter of a quorum commits a record before it is on disk, so a power failure can undo an acknowledged change.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/unflushed-commit.yaml

format: quorate-trace/2
property: committed-metadata-stays
says: "unflushed-commit: The only voter of a quorum commits a record before it is on disk, so a power failure can undo an acknowledged change."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 1, spareControllers: 0, votersAfterTruncation: skipped,
    defeatedCandidate: stands, lateAcknowledgement: fails, unknownEndpoints: fails, unattachedFetch: fails,
    elrIndex: stale, lastLeaderOnMinIsrChange: cleared, raisedMinIsr: afterPartitions, removalInSnapshot: overlooked,
    unfencingReport: together, replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 5, depth: 3, shortest: true }
where: { offset: 3, epoch: 1, controller: 1 }
steps:
  - action: CrashController # 1
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.log: "+ {offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  + {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: RestartControllerWithoutTail # 2
    choice: { voter: 1 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.1.isUp: false → true
      quorum.1.role: unattached → leader
      quorum.1.epoch: 1 → 2
      quorum.1.onDisk: 2 → none
      quorum.1.log: "− {offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  − {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      metadataLog.versions: "[{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto… → [{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto…"
      controller.epoch: 1 → 2
      controller.voter: none → 1
      controller.isActive: false → true
