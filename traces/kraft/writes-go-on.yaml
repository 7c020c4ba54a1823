# Violated: While faults last, a new client can eventually write to every partition with acks=all. Wrong here: min.insync.replicas is as large as the replication factor, and a broker is gone
# The trace has 1 step, and 2 after faults stop.
# See it happen: quorate replay traces/kraft/writes-go-on.yaml

format: quorate-trace/2
property: writes-go-on
says: "While faults last, a new client can eventually write to every partition with acks=all. Wrong here: min.insync.replicas is as large as the replication factor, and a broker is gone"
model: kraft
baseline: defaults-2026
config:
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } } }
  start: settled
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 1, controllerFailovers: 0,
    controllerCrashes: 0, controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 1, steps: 4, shrunkFrom: 4 }
where: { partition: orders-0, leader: 2, isr: [ 2 ] }
steps:
  - action: RemoveBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → removed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.brokers: "[1, 2, 3] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokersRemoved: 1 → 0
      followers.1.position: 6 → none
healing:
  - action: ExpireLostSession # 1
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
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[2, 1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 6 → 7
      controller.sessions: "[1, 2, 3] → [2, 3]"
      followers.{2,3}.position: 6 → 7
  - action: RequestMetadata # 2
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.metadata.brokers: "[1, 2, 3] → [2, 3]"
      clients.client1.metadata.partitions.orders-0.leader: 1 → 2
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 1 → 2
