# offline-isr-member: A replica whose disk is known to have failed joins the ISR, which ends a reassignment and deletes the last working replica.
# 1. An administrator moves a partition from broker 1 to broker 2, which is restarting. So broker 2 reports the directory of its new replica, unlike in unassigned-directory.
# 2. Broker 2 catches up, but its last fetch is delayed. Then its disk fails, and it reports that to the controller.
# 3. Broker 1 receives the fetch, and adds broker 2 to the ISR. The controller accepts that, and ends the reassignment. It cannot elect broker 2, and broker 1 deletes its replica.
# 4. Broker 2 crashes and returns, so it is not eligible. The last known leader is no longer a replica, and the partition stays without a leader.
# Fixed: No fix is known. In the model, the controller rejects a new ISR member whose log directory is offline. That helps only if it knows the directory: with unassigned-directory the working replica is deleted all the same, and the failed one is elected.
#
# Violated: offline-isr-member: A replica whose disk is known to have failed joins the ISR, which ends a reassignment and deletes the last working replica.
# The trace has 9 steps, and 2 after faults stop.
# See it happen: quorate replay traces/bugs/offline-isr-member.yaml

format: quorate-trace/2
property: partitions-come-back
says: "offline-isr-member: A replica whose disk is known to have failed joins the ISR, which ends a reassignment and deletes the last working replica."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, directoryAssignment: reported, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, diskFailures: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 1, controllerFailovers: 0 }
found: { by: exhaustive, states: 1642, depth: 10, shortest: true }
where: { what: a partition without a leader, partition: orders-0, isr: [], replicas: [ 2 ] }
steps:
  - action: CrashBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      budgets.brokerCrashes: 2 → 1
      followers.2.position: 4 → none
  - action: ExpireLostSession # 2
    choice: { broker: 2 }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [1]"
      followers.1.position: 4 → 5
  - action: RestartBroker # 3
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
  - action: ReassignReplica # 4
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.replicas: "[1] → [2, 1]"
      replicas.1/orders-0.leadership.followers: "{} → {2: none}"
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2]], added: [2]}"
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.brokers.2.unassigned: "absent → {orders-0: 1}"
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1] → [2, 1]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 5 → 6
      followers.1.position: 5 → 6
  - action: RegisterBroker # 5
    choice: { broker: 2 }
    changes:
      brokers.2.brokerEpoch: none → 7
      brokers.2.checkpoints: false → true
      brokers.2.minInsyncReplicas: "{} → {orders: 1}"
      brokers.2.isStarting: true → absent
      metadata.1.brokers: "[1] → [1, 2]"
      metadata.2.brokers: "[] → [1, 2]"
      metadata.2.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 1}"
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.2/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.2: "{} → {orders-0: 0}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions.0.offset: 6 → 9
      metadataLog.versions.0.metadata.brokers.2.epoch: 2 → 7
      metadataLog.versions.0.metadata.brokers.2.isFenced: true → false
      metadataLog.versions.0.metadata.brokers.2.unassigned: "{orders-0: 1} → absent"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 6 → 9
      controller.sessions: "[1] → [1, 2]"
      followers.1.position: 6 → 9
      followers.2.position: none → 9
  - action: FailDisk # 6
    choice: { broker: 2, partition: orders-0 }
    changes:
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      replicas.2/orders-0.isOffline: absent → true
      budgets.diskFailures: 1 → 0
      followers.2.hasFailedDisk: absent → true
  - action: ReportOfflineReplicas # 7
    choice: { broker: 2 }
    changes:
      metadataLog.versions.0.offset: 9 → 10
      metadataLog.versions.0.metadata.brokers.2.offline: "absent → {orders-0: 1}"
      metadataLog.committed: 9 → 10
      followers.{1,2}.position: 9 → 10
  - action: HandleFetch # 8
    choice: { follower: 2, leader: 1, partition: orders-0 }
    changes:
      metadata.{1,2}.partitions.orders-0.leader: 1 → none
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 1, startOffset: 0… → none"
      fetchChannels.broker1>broker2: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      metadataLog.versions.0.offset: 10 → 11
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[2, 1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 10 → 11
      followers.{1,2}.position: 10 → 11
  - action: CrashBroker # 9
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 7 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: none, leaderEpoch: 2} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 3 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.isOffline: true → absent
      fetchChannels.broker1>broker2: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
      budgets.brokerCrashes: 1 → 0
      followers.2.position: 11 → none
      followers.2.hasFailedDisk: true → absent
healing:
  - action: ExpireLostSession # 1
    choice: { broker: 2 }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      metadataLog.versions.0.offset: 11 → 12
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 4 → 5
      metadataLog.committed: 11 → 12
      controller.sessions: "[1, 2] → [1]"
      followers.1.position: 11 → 12
  - action: RestartBroker # 2
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
