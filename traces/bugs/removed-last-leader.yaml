# removed-last-leader: A crashed broker cannot register if a cancelled reassignment made it the only ISR member and removed the last known leader.
# 1. Broker 2 has the only replica, and crashes. An administrator begins to move the partition to broker 1. The topic allows unclean elections, so broker 1 leads once broker 2 is fenced.
# 2. An administrator cancels the reassignment. The ISR is the dead broker 2 now. Broker 1 is the last known leader, but no longer a replica.
# 3. Broker 2 starts again, and must leave the ISR because it has crashed. The controller tries to elect broker 1, finds no replica there, and throws at each attempt to register.
# Fixed: No fix is known, because the bug is unreported. In the model, an election leaves out a last known leader that is not a replica.
#
# Violated: removed-last-leader: A crashed broker cannot register if a cancelled reassignment made it the only ISR member and removed the last known leader.
# The trace has 4 steps, and 1 after faults stop.
# See it happen: quorate replay traces/bugs/removed-last-leader.yaml

format: quorate-trace/2
property: brokers-register
says: "removed-last-leader: A crashed broker cannot register if a cancelled reassignment made it the only ISR member and removed the last known leader."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    lowerMinIsr: atNextChange, uncleanElection: "on", snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2, controllerFailovers: 0 }
found: { by: exhaustive, states: 59, depth: 5, shortest: true }
where: { what: a broker is not registered, broker: 2 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 1} → absent"
      replicas.2/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[2] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.2.position: 4 → none
  - action: ReassignReplica # 2
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1]], added: [1]}"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[2] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      followers.1.position: 4 → 5
  - action: ExpireLostSession # 3
    choice: { broker: 2 }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      metadata.1.partitions.orders-0.leader: 2 → 1
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.1/orders-0.leader: 2 → 1
      replicas.1/orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      history.uncleanWinners: "absent → {1/orders-0: {leader: 1, leaderEpoch: 2, cause: automaticUncleanElect…"
      history.automaticUncleanEpochs: "absent → {1/orders-0: 2}"
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.isRecovering: false → true
      metadataLog.committed: 5 → 6
      controller.sessions: "[1, 2] → [1]"
      followers.1.position: 5 → 6
  - action: CancelReassignment # 4
    choice: { partition: orders-0 }
    changes:
      metadata.1.partitions.orders-0.leader: 1 → none
      metadata.1.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 2, startOffset: 0… → none"
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[1]] → [[2]]"
      history.uncleanWinners.1/orders-0.leader: 1 → 2
      history.uncleanWinners.1/orders-0.leaderEpoch: 2 → 3
      history.automaticUncleanEpochs.1/orders-0: 2 → 3
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 6 → 7
      followers.1.position: 6 → 7
healing:
  - action: RestartBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
