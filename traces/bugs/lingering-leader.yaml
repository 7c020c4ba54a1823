# lingering-leader: A quorum leader that was removed from the voters keeps leading if its removal is committed only after the request has timed out.
# 1. A request removes the leader from the voters. The other voters are slow, and the request times out.
# 2. Then the other voters fetch the record, and it is committed. Nothing makes the leader resign any more.
# 3. It keeps leading without a vote, until another voter is removed or another controller starts an election.
# Fixed: No fix is known, because the bug is unreported. In the model, the leader resigns whenever its removal is committed.
#
# Violated: lingering-leader: A quorum leader that was removed from the voters keeps leading if its removal is committed only after the request has timed out.
# The trace has 2 steps, and 4 after faults stop.
# See it happen: quorate replay traces/bugs/lingering-leader.yaml

format: quorate-trace/2
property: removed-leaders-leave
says: "lingering-leader: A quorum leader that was removed from the voters keeps leading if its removal is committed only after the request has timed out."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, votersAfterTruncation: skipped, defeatedCandidate: stands,
    lateAcknowledgement: fails, unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale,
    lastLeaderOnMinIsrChange: cleared, raisedMinIsr: afterPartitions, removalInSnapshot: overlooked,
    unfencingReport: together, replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, removalTimeouts: 1, electionTimeouts: 0 }
found: { by: exhaustive, states: 11, depth: 3, shortest: true }
where: { controller: 1, voters: [ 2, 3 ] }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: RemovalTimesOut # 2
    choice: {}
    changes:
      budgets.removalTimeouts: 1 → 0
      controller.hasForgottenRemoval: absent → true
healing:
  - action: FetchMetadataLog # 1
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.3.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 3
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.1.ends.2: 3 → 4
  - action: FetchMetadataLog # 4
    choice: { voter: 3, upTo: newest }
    changes:
      quorum.1.ends.3: 3 → 4
      quorum.{2,3}.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      followers.1.position: 3 → 4
