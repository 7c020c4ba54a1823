# unchecked-leader: A leader that removes itself from a two-voter quorum keeps leading if it loses the other voter before the removal commits.
# 1. A request removes the leader from two voters. It leads until the other voter has fetched that record.
# 2. A lasting network partition separates the two. With one voter the leader does not check for fetches, so it never resigns.
# Fixed: No fix is known. In the model, only a leader that is itself the only voter needs no fetches.
#
# Violated: unchecked-leader: A leader that removes itself from a two-voter quorum keeps leading if it loses the other voter before the removal commits.
# The trace has 2 steps, and 1 after faults stop.
# See it happen: quorate replay traces/bugs/unchecked-leader.yaml

format: quorate-trace/2
property: quorum-leaders-have-a-majority
says: "unchecked-leader: A leader that removes itself from a two-voter quorum keeps leading if it loses the other voter before the removal commits."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 2, spareControllers: 0, votersAfterTruncation: skipped,
    defeatedCandidate: stands, lateAcknowledgement: fails, unknownEndpoints: fails, unattachedFetch: fails,
    elrIndex: stale, lastLeaderOnMinIsrChange: cleared, raisedMinIsr: afterPartitions, removalInSnapshot: overlooked,
    unfencingReport: together, replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  cutLinks: stay
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 1, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 24, depth: 3, shortest: true }
where: { controller: 1, epoch: 1, reached: [] }
steps:
  - action: CutLink # 1
    choice: { from: controller1, to: controller2, inFlight: kept }
    changes:
      links.controller1>controller2: true → false
      budgets.cuts: 1 → 0
  - action: RemoveVoter # 2
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
healing:
  - action: StandForElection # 1
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
