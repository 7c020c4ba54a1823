# removed-controller: A controller whose removal from the voters is not yet committed does not start an election, although the other voters need it.
# 1. There are two voters. One of them is the leader. It appends a record that removes itself, and crashes.
# 2. The leader returns. The other voter needs its vote, and does not get it, because the other voter lacks that record.
# 3. The removed controller does not start an election, because its log says that it is not a voter. So there is no active controller any more.
# Fixed: No fix is known, because the bug is unreported. In the model, a removed controller can start an election until its removal is committed.
#
# Violated: removed-controller: A controller whose removal from the voters is not yet committed does not start an election, although the other voters need it.
# The trace has 2 steps, and 4 after faults stop.
# See it happen: quorate replay traces/bugs/removed-controller.yaml

format: quorate-trace/2
property: cluster-heals
says: "removed-controller: A controller whose removal from the voters is not yet committed does not start an election, although the other voters need it."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 2, spareControllers: 0, votersAfterTruncation: skipped,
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
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    electionTimeouts: 0 }
found: { by: exhaustive, states: 15, depth: 3, shortest: true }
where: { what: no active controller }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CrashController # 2
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.1.catchUpAt: "{2: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
healing:
  - action: StandForElection # 1
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: RestartController # 2
    choice: { voter: 1 }
    changes:
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 3 → none
  - action: RequestVote # 3
    choice: { from: 2, to: 1 }
    changes:
      quorum.2.role: prospective → follower
      quorum.2.votes: "[2] → []"
      quorum.2.refusals: "[] → [1]"
  - action: LeaveEpoch # 4
    choice: { voter: 1 }
    changes:
      quorum.1.role: resigned → unattached
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
