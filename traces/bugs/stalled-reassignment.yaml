# stalled-reassignment: A reassignment of a partition without a leader is not completed when a replica outside the ISR is elected.
# 1. The broker with the only replica is gone permanently. An administrator moves the partition, and the reassignment waits for the new replica to be in the ISR.
# 2. An unclean election puts it there. But the controller has looked at the reassignment before the election, and nothing changes the partition again. The election of an eligible replica has the same effect.
# Fixed: No fix is known. In the model, the controller looks again after an election. An administrator can retry the request.
#
# Violated: stalled-reassignment: A reassignment of a partition without a leader is not completed when a replica outside the ISR is elected.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/stalled-reassignment.yaml

format: quorate-trace/2
property: reassignments-complete
says: "stalled-reassignment: A reassignment of a partition without a leader is not completed when a replica outside the ISR is elected."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, uncleanElections: 1, reassignments: 1,
    brokersRemoved: 1, controllerFailovers: 0 }
found: { by: exhaustive, states: 33, depth: 5, shortest: true }
where: { what: a reassignment left unfinished, partition: orders-0, replicas: [ 2, 1 ], target: [ 2 ] }
steps:
  - action: RemoveBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → removed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      budgets.brokersRemoved: 1 → 0
      followers.1.position: 4 → none
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → none
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 4 → 5
  - action: ReassignReplica # 3
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.2: "{} → {orders-0: 0}"
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2]], added: [2]}"
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1] → [2, 1]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 5 → 6
      followers.2.position: 5 → 6
  - action: ElectUncleanLeader # 4
    choice: { partition: orders-0 }
    changes:
      metadata.2.partitions.orders-0.leader: none → 2
      metadata.2.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.2/orders-0.epochs: "[] → [{epoch: 3, startOffset: 0}]"
      replicas.2/orders-0.leader: none → 2
      replicas.2/orders-0.leaderEpoch: 2 → 3
      replicas.2/orders-0.partitionEpoch: 3 → 4
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: false} → none"
      budgets.uncleanElections: 1 → 0
      history.uncleanWinners: "absent → {1/orders-0: {leader: 2, leaderEpoch: 3, cause: uncleanElection}}"
      history.uncleanEpochs: "absent → {1/orders-0: 3}"
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.isRecovering: false → true
      metadataLog.committed: 6 → 7
      followers.2.position: 6 → 7
