# skipped-voters: After a truncation, a controller skips changes of the voters, so a minority can elect it and committed metadata is lost.
# 1. A quorum leader resigns with uncommitted records, and truncates them.
# 2. The next leader changes the voters at an offset that the former one has truncated. That one stores the record, which commits it, but does not read it. A second change follows, and is committed without it.
# 3. The former leader wins an election with a majority of the old voters, while the other one still leads. What the new voters have committed is lost.
# Fixed: In the model, a truncation moves the reader of voter records back to the end of the log.
#
# Violated: skipped-voters: After a truncation, a controller skips changes of the voters, so a minority can elect it and committed metadata is lost.
# The trace has 13 steps.
# See it happen: quorate replay traces/bugs/skipped-voters.yaml

format: quorate-trace/2
property: committed-metadata-stays
says: "skipped-voters: After a truncation, a controller skips changes of the voters, so a minority can elect it and committed metadata is lost."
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
  prompt: [ control, elections, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0, controllerStops: 1,
    voterChanges: 2 }
found: { by: exhaustive, states: 321067, depth: 14, shortest: true }
where: { offset: 6, epoch: 2, controller: 1 }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CreateTopic # 2
    choice: { topic: orders, startIndex: 0 }
    changes:
      counters.topicIds: 1 → 2
      budgets.topicsCreated: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: StopLeading # 3
    choice: { voter: 1 }
    changes:
      budgets.controllerStops: 1 → 0
      quorum.1.role: leader → resigned
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.told: "[] → [2, 3]"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: StandForElection # 4
    choice: { voter: 2 }
    changes:
      quorum.2.hasFetched: true → false
      quorum.2.refusals: "[] → [1, 3]"
  - action: StandForElection # 5
    choice: { voter: 3 }
    changes:
      quorum.1.role: resigned → follower
      quorum.{1,2,3}.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.{1,2,3}.leader: 1 → 3
      quorum.1.told: "[2, 3] → []"
      quorum.2.votedFor: none → 3
      quorum.2.refusals: "[1, 3] → []"
      quorum.3.role: follower → leader
      quorum.3.votedFor: 1 → 3
      quorum.3.hasFetched: true → false
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
      controller.epoch: 1 → 2
      controller.voter: none → 3
      controller.sessions: "[1] → []"
  - action: FetchMetadataLog # 6
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.hasFetched: false → true
      quorum.1.log: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
  - action: FetchMetadataLog # 7
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.ends: "{} → {1: 3}"
      quorum.3.catchUpAt: "absent → {1: 4}"
  - action: FetchMetadataLog # 8
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.ends.1: 3 → 4
      quorum.3.catchUpAt.1: 4 → 0
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 3 → 4
      controller.isActive: false → true
      controller.sessions: "[] → [1]"
      followers.1.position: 3 → 4
  - action: RemoveVoter # 9
    choice: { voter: 2 }
    changes:
      budgets.voterChanges: 2 → 1
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 10
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.log: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 11
    choice: { voter: 1, upTo: newest }
    changes:
      quorum.1.log: "− {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.ends.1: 4 → 5
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 4 → 5
      followers.1.position: 4 → 5
  - action: RemoveVoter # 12
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.committed: 5 → 6
      followers.1.position: 5 → 6
  - action: TimeOutEarly # 13
    choice: { voter: 1 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.1.role: follower → leader
      quorum.{1,2,3}.epoch: 2 → 3
      quorum.1.votedFor: none → 1
      quorum.{1,2,3}.leader: 3 → 1
      quorum.1.hasFetched: true → false
      quorum.1.log: "− {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.2.votedFor: 3 → 1
      quorum.3.role: leader → follower
      quorum.3.votedFor: 3 → none
      quorum.3.ends: "{1: 5} → {}"
      quorum.3.log: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 6, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      quorum.3.catchUpAt: "{1: 0} → absent"
      metadataLog.versions.0.assumed: "absent → {voters: [1, 2, 3]}"
      metadataLog.versions.1.epoch: 2 → 3
      metadataLog.versions.1.voters: "[3] → [1, 3]"
      metadataLog.versions.1.voterRecord: change → absent
      metadataLog.versions.1.assumed: "absent → {voters: [1, 2, 3]}"
      controller.epoch: 2 → 3
      controller.voter: 3 → 1
      controller.isActive: true → false
      controller.sessions: "[1] → []"
