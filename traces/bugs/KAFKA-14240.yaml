# KAFKA-14240: A controller starts without the snapshot that its log needs, and can be elected although it cannot load the metadata.
# 1. The leader crashes, and its snapshot is deleted.
# 2. It starts again. Votes depend only on the end of a log, so it is elected.
# Fixed: A controller checks at its start that a snapshot reaches the start of its log.
#
# Violated: KAFKA-14240: A controller starts without the snapshot that its log needs, and can be elected although it cannot load the metadata.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-14240.yaml

format: quorate-trace/2
property: quorum-leaders-have-all-metadata
says: "KAFKA-14240: A controller starts without the snapshot that its log needs, and can be elected although it cannot load the metadata."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, missingSnapshot: starts, votersAfterTruncation: skipped,
    defeatedCandidate: stands, lateAcknowledgement: fails, unknownEndpoints: fails, unattachedFetch: fails,
    elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka: { brokers: 1, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, elections, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerTailLosses: 0, snapshotsDeleted: 1,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 43, depth: 5, shortest: true }
where: { controller: 1, lacks: its snapshot }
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
  - action: DeleteSnapshot # 2
    choice: { voter: 1 }
    changes:
      budgets.snapshotsDeleted: 1 → 0
      quorum.1.isSnapshotDeleted: absent → true
  - action: RestartController # 3
    choice: { voter: 1 }
    changes:
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 3 → none
  - action: LeaveEpoch # 4
    choice: { voter: 1 }
    changes:
      quorum.1.role: resigned → leader
      quorum.{1,2,3}.epoch: 1 → 3
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.2.votedFor: none → 1
      quorum.{2,3}.hasFetched: true → false
      quorum.3.votedFor: 1 → none
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.epoch: 1 → 3
      controller.voter: none → 1
      controller.sessions: "[1] → []"
