# unknown-endpoints: A controller exits if it learns of the resignation of a leader that is not among its own voters.
# 1. The leader appends the removal of a voter. That voter has not read the record, and wins the next election.
# 2. It resigns before the former leader has heard of it.
# 3. Its EndQuorumEpoch request has no endpoint, and the former leader finds none among its voters. That one exits with an exception.
# Fixed: In the model, a resignation has the endpoint of the leader.
#
# Violated: unknown-endpoints: A controller exits if it learns of the resignation of a leader that is not among its own voters.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/unknown-endpoints.yaml

format: quorate-trace/2
property: controllers-do-not-fail
says: "unknown-endpoints: A controller exits if it learns of the resignation of a leader that is not among its own voters."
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
    controllerTailLosses: 0, controllerStops: 1, electionTimeouts: 2 }
found: { by: exhaustive, states: 3949, depth: 8, shortest: true }
where: { controller: 1, failure: unknownEndpoints }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 2 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: TimeOutEarly # 2
    choice: { voter: 2 }
    changes:
      budgets.electionTimeouts: 2 → 1
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.isEarly: false → true
      quorum.2.votes: "[] → [2]"
  - action: TimeOutEarly # 3
    choice: { voter: 3 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.isEarly: false → true
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 4
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 2
      quorum.2.leader: 1 → none
  - action: RequestVote # 5
    choice: { from: 2, to: 3 }
    changes:
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.{2,3}.isEarly: true → false
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.role: prospective → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: 1 → 2
      quorum.3.leader: 1 → none
      quorum.3.votes: "[3] → []"
      metadataLog.versions.1.epoch: 1 → 2
      metadataLog.versions.1.voters: "[1, 3] → [1, 2, 3]"
      metadataLog.versions.1.voterRecord: change → absent
      controller.{epoch,voter}: 1 → 2
      controller.isActive: true → false
      controller.sessions: "[1] → []"
  - action: StopLeading # 6
    choice: { voter: 2 }
    changes:
      budgets.controllerStops: 1 → 0
      quorum.2.role: leader → resigned
      quorum.2.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 2 → none
  - action: AnnounceResignation # 7
    choice: { from: 2, to: 1 }
    changes:
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      quorum.1.failure: absent → unknownEndpoints
