# KAFKA-20895: A quorum follower rejects a pre-vote because it has fetched from its leader, although that leader has resigned.
# 1. The leader shuts down cleanly, and informs the other controllers.
# 2. One of them requests pre-votes. Another one rejects the request, as if the leader were still there.
# 3. With five controllers, the first one that starts an election can lose.
# Fixed: When a leader announces that it resigns, its followers forget that they have fetched from it.
#
# Violated: KAFKA-20895: A quorum follower rejects a pre-vote because it has fetched from its leader, although that leader has resigned.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-20895.yaml

format: quorate-trace/2
property: resigned-leaders-are-forgotten
says: "KAFKA-20895: A quorum follower rejects a pre-vote because it has fetched from its leader, although that leader has resigned."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: raft, votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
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
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, controllerStops: 1, voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 8, depth: 4, shortest: true }
where: { from: 2, to: 3, leader: 1 }
steps:
  - action: StopLeading # 1
    choice: { voter: 1 }
    changes:
      budgets.controllerStops: 1 → 0
      quorum.1.role: leader → resigned
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.told: "[] → [2, 3]"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: StandForElection # 2
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: RequestVote # 3
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.refusals: "[] → [3]"
