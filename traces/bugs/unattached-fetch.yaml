# unattached-fetch: A restarted controller exits if its leader is not among its voters, and responds to its first fetch.
# 1. The leader appends the record that removes itself from the voters, and another controller replicates it.
# 2. That controller restarts. It knows its leader, but finds no endpoint for it among the voters.
# 3. It fetches from a bootstrap server, which is that leader. It exits at the response, because it is not a follower.
# Fixed: In the model, the controller follows that leader.
#
# Violated: unattached-fetch: A restarted controller exits if its leader is not among its voters, and responds to its first fetch.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/unattached-fetch.yaml

format: quorate-trace/2
property: controllers-do-not-fail
says: "unattached-fetch: A restarted controller exits if its leader is not among its voters, and responds to its first fetch."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    electionTimeouts: 0 }
found: { by: exhaustive, states: 744, depth: 6, shortest: true }
where: { controller: 4, failure: unattachedFetch }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 4, upTo: newest }
    changes:
      quorum.4.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CrashController # 3
    choice: { voter: 4 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.4.isUp: true → false
      quorum.4.role: follower → unattached
      quorum.4.hasFetched: true → false
  - action: RestartController # 4
    choice: { voter: 4 }
    changes:
      quorum.4.isUp: false → true
      quorum.4.lacksLeaderEndpoint: absent → true
  - action: AnnounceLeader # 5
    choice: { from: 1, to: 4 }
    changes:
      quorum.1.ends.4: 3 → 4
      quorum.4.isUp: true → false
      quorum.4.failure: absent → unattachedFetch
