# late-acknowledgement: The active controller exits if a slow voter responds to its announcement after that voter was removed.
# 1. A voter pauses, so the leader announces itself to it again.
# 2. An operator removes that voter.
# 3. The voter resumes and responds. The leader exits with an exception.
# Fixed: In the model, the leader ignores the response.
#
# Violated: late-acknowledgement: The active controller exits if a slow voter responds to its announcement after that voter was removed.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/late-acknowledgement.yaml

format: quorate-trace/2
property: controllers-do-not-fail
says: "late-acknowledgement: The active controller exits if a slow voter responds to its announcement after that voter was removed."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, votersAfterTruncation: skipped, defeatedCandidate: stands,
    lateAcknowledgement: fails, unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale,
    lastLeaderOnMinIsrChange: cleared, raisedMinIsr: afterPartitions, removalInSnapshot: overlooked,
    unfencingReport: together, replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    lateAnswers: 1, controllerTailLosses: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 9, depth: 3, shortest: true }
where: { controller: 1, failure: lateAcknowledgement }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 2 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: AcknowledgeLeaderLate # 2
    choice: { voter: 2 }
    changes:
      budgets.lateAnswers: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      quorum.1.failure: absent → lateAcknowledgement
      controller.voter: 1 → none
      controller.isActive: true → false
