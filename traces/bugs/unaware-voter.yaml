# unaware-voter: A new voter that has not yet read its own addition rejects every pre-vote after the leader is gone, so a running majority elects nobody.
# 1. The leader appends the record that adds a controller to the voters. Another voter replicates it, but the new controller does not.
# 2. The leader is lost with its disk. By the new record, the others need the vote of the new controller.
# 3. The new controller is still an observer in its own log, so it has no fetch timeout. It keeps following the lost leader, and rejects every pre-vote.
# Fixed: No fix is known, because the bug is unreported. In the model, an observer gives up a leader from which it cannot fetch, and then grants pre-votes.
#
# Violated: unaware-voter: A new voter that has not yet read its own addition rejects every pre-vote after the leader is gone, so a running majority elects nobody.
# The trace has 4 steps, and 3 after faults stop, and then an endless loop of 3.
# See it happen: quorate replay traces/bugs/unaware-voter.yaml

format: quorate-trace/2
property: majorities-elect-a-leader
says: "unaware-voter: A new voter that has not yet read its own addition rejects every pre-vote after the leader is gone, so a running majority elects nobody."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    controllerDiskLosses: 1, electionTimeouts: 0 }
found: { by: exhaustive, states: 136784, depth: 39, shortest: true }
where: { what: no active controller }
steps:
  - action: AddVoter # 1
    choice: { voter: 4 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CrashController # 3
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3, 4: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.1.catchUpAt: "{2: 0, 3: 0, 4: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: RestartControllerWithoutDisk # 4
    choice: { voter: 1 }
    changes:
      budgets.controllerDiskLosses: 1 → 0
      quorum.1.isUp: false → true
      quorum.1.epoch: 1 → 0
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
      quorum.1.onDisk: 3 → none
      quorum.1.log: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: -1, epoch: 0, metadata: {brokers: {}, topics: {}, partition…"
      quorum.1.directory: absent → 1
healing:
  - action: StandForElection # 1
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: StandForElection # 2
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 3
    choice: { from: 3, to: 2 }
    changes:
      quorum.3.refusals: "[] → [2]"
loop:
  - action: RequestVote # 1
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.votes: "[2] → [2, 3]"
  - action: RequestVote # 2
    choice: { from: 2, to: 4 }
    changes:
      quorum.2.refusals: "[] → [4]"
  - action: StandForElection # 3
    choice: { voter: 2 }
    changes:
      quorum.2.votes: "[2, 3] → [2]"
      quorum.2.refusals: "[4] → []"
