# Violated: removed-last-leader: A reassignment is cancelled after an unclean election, and the broker that had crashed cannot register.
# The trace has 5 steps, and 1 after faults stop.
# See it happen: quorate replay traces/real/removed-last-leader.yaml

format: quorate-trace/2
property: brokers-register
says: "removed-last-leader: A reassignment is cancelled after an unclean election, and the broker that had crashed cannot register."
model: kraft
baseline: defaults-2026
config:
  kraft: { elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    lowerMinIsr: atNextChange, uncleanElection: "on" }
  start: settled
  inFlight: kept
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, uncleanElections: 1, reassignments: 2,
    controllerFailovers: 0 }
found: { by: hand }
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
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 1 → -1
      replicas.2/orders-0.partitionEpoch: 1 → -1
      replicas.2/orders-0.replicas: "[2] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.2.position: 4 → none
  - action: ExpireLostSession # 2
    choice: { broker: 2 }
    changes:
      metadata.1.brokers: "[1, 2] → [1]"
      metadata.1.partitions.orders-0.leader: 2 → none
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.2.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 2 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [1]"
      followers.1.position: 4 → 5
  - action: ReassignReplica # 3
    choice: { partition: orders-0, from: 2, to: 1 }
    changes:
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      budgets.reassignments: 2 → 1
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1]], added: [1]}"
      metadataLog.versions.0.offset: 5 → 6
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[2] → [1, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 3
      metadataLog.committed: 5 → 6
      followers.1.position: 5 → 6
  - action: ElectUncleanLeader # 4
    choice: { partition: orders-0 }
    changes:
      metadata.1.partitions.orders-0.leader: none → 1
      metadata.1.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.epochs: "[] → [{epoch: 3, startOffset: 0}]"
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.partitionEpoch: 3 → 4
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: false} → none"
      budgets.uncleanElections: 1 → 0
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 2 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.isRecovering: false → true
      metadataLog.committed: 6 → 7
      followers.1.position: 6 → 7
  - action: CancelReassignment # 5
    choice: { partition: orders-0 }
    changes:
      metadata.1.partitions.orders-0.leader: 1 → none
      metadata.1.partitions.orders-0.leaderEpoch: 3 → 4
      replicas.1/orders-0: "{topicId: 1, log: [], logStart: 0, epochs: [{epoch: 3, startOffset: 0… → none"
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0.asked: "[[1]] → [[2]]"
      metadataLog.versions.0.offset: 7 → 8
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1, 2] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[2] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 3 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 4 → 5
      metadataLog.committed: 7 → 8
      followers.1.position: 7 → 8
healing:
  - action: RestartBroker # 1
    choice: { broker: 2 }
    changes:
      brokers.2.status: crashed → up
      brokers.2.isStarting: absent → true
