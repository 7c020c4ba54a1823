# Violated: stalled-reassignment: A replica is removed while its partition has no leader, and the election of the other one does not complete that. A third broker takes the request.
# The trace has 4 steps, and 2 after faults stop.
# See it happen: quorate replay traces/real/stalled-reassignment.yaml

format: quorate-trace/2
property: reassignments-complete
says: "stalled-reassignment: A replica is removed while its partition has no leader, and the election of the other one does not complete that. A third broker takes the request."
model: kraft
baseline: defaults-2026
config:
  kraft: { elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka: { clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, slowFollowers: 0, records: 0,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 1,
    controllerFailovers: 0, replicasRemoved: 1 }
found: { by: hand }
where: { what: a reassignment left unfinished, partition: orders-0, replicas: [ 2, 1 ], target: [ 2 ] }
steps:
  - action: RemoveBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → removed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2, 3] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokersRemoved: 1 → 0
      followers.1.position: 6 → none
  - action: ExpireLostSession # 2
    choice: { broker: 1 }
    changes:
      metadata.{2,3}.brokers: "[1, 2, 3] → [2, 3]"
      metadata.{2,3}.partitions.orders-0.leader: 1 → 2
      metadata.{2,3}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 6 → 7
      controller.sessions: "[1, 2, 3] → [2, 3]"
      followers.{2,3}.position: 6 → 7
  - action: ShutDownBroker # 3
    choice: { broker: 2 }
    changes:
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 2 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.brokers: "[2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 2} → absent"
      metadata.3.brokers: "[2, 3] → [3]"
      metadata.3.partitions.orders-0.leader: 2 → none
      metadata.3.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 2 → -1
      replicas.2/orders-0.partitionEpoch: 2 → -1
      replicas.2/orders-0.replicas: "[1, 2] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe… → none"
      budgets.controlledShutdowns: 1 → 0
      metadataLog.versions.0.offset: 7 → 9
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 7 → 9
      controller.sessions: "[2, 3] → [3]"
      followers.2.position: 7 → none
      followers.2.stoppedCleanly: none → 2
      followers.3.position: 7 → 9
  - action: RemoveReplica # 4
    choice: { partition: orders-0, broker: 1 }
    changes:
      budgets.replicasRemoved: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2]], added: []}"
      metadataLog.versions.0.offset: 9 → 10
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1, 2] → [2, 1]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.committed: 9 → 10
      followers.3.position: 9 → 10
healing:
  - action: RestartBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
  - action: RegisterBroker # 2
    choice: { broker: 2 }
    changes:
      brokers.2.brokerEpoch: none → 11
      brokers.2.checkpoints: false → true
      brokers.2.minInsyncReplicas: "{} → {orders: 1}"
      brokers.2.isStarting: true → absent
      metadata.2.brokers: "[] → [2, 3]"
      metadata.2.partitions.orders-0: "absent → {topicId: 1, leader: 2, leaderEpoch: 4}"
      metadata.3.brokers: "[3] → [2, 3]"
      metadata.3.partitions.orders-0.leader: none → 2
      metadata.3.partitions.orders-0.leaderEpoch: 3 → 4
      replicas.2/orders-0.epochs: "[{epoch: 2, startOffset: 0}] → [{epoch: 4, startOffset: 0}]"
      replicas.2/orders-0.inUse: false → true
      replicas.2/orders-0.leader: none → 2
      replicas.2/orders-0.leaderEpoch: -1 → 4
      replicas.2/orders-0.partitionEpoch: -1 → 5
      replicas.2/orders-0.replicas: "[] → [2, 1]"
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      metadataLog.versions.0.offset: 10 → 12
      metadataLog.versions.0.metadata.brokers.2.epoch: 2 → 11
      metadataLog.versions.0.metadata.brokers.2.isFenced: true → false
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 2 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 4 → 5
      metadataLog.committed: 10 → 12
      controller.sessions: "[3] → [3, 2]"
      followers.2.position: none → 12
      followers.2.stoppedCleanly: 2 → none
      followers.3.position: 10 → 12
