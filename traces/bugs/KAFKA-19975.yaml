# KAFKA-19975: A reassignment never completes if a replica that it neither adds nor removes is down.
# 1. Broker 1 is gone permanently. It has a replica of the partition.
# 2. The other replica is moved from broker 2 to broker 3, which catches up. The reassignment still waits for broker 1.
# Fixed: A reassignment waits only for the replicas that it adds, unless it reduces the number of replicas.
#
# Violated: KAFKA-19975: A reassignment never completes if a replica that it neither adds nor removes is down.
# The trace has 2 steps, and 2 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-19975.yaml

format: quorate-trace/2
property: cluster-heals
says: "KAFKA-19975: A reassignment never completes if a replica that it neither adds nor removes is down."
model: kraft
baseline: defaults-2026
config:
  kraft: { reassignmentEnds: allInSync }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 1, brokersRemoved: 1,
    controllerFailovers: 0 }
found: { by: exhaustive, states: 28, depth: 3, shortest: true }
where: { what: a reassignment that waits for nothing, partition: orders-0, replicas: [ 1, 3, 2 ], adding: [ 3 ] }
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
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → []"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokersRemoved: 1 → 0
      followers.1.position: 6 → none
  - action: ReassignReplica # 2
    choice: { partition: orders-0, from: 2, to: 3 }
    changes:
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.replicas: "[1, 2] → [1, 3, 2]"
      replicas.3/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.3: "{} → {orders-0: 0}"
      fetchChannels.broker3>broker1: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1, 3]], added: [3]}"
      metadataLog.versions.0.offset: 6 → 7
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1, 2] → [1, 3, 2]"
      metadataLog.versions.0.metadata.partitions.orders-0.adding: "[] → [3]"
      metadataLog.versions.0.metadata.partitions.orders-0.removing: "[] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 6 → 7
      followers.{2,3}.position: 6 → 7
healing:
  - action: ExpireLostSession # 1
    choice: { broker: 1 }
    changes:
      metadata.{2,3}.brokers: "[1, 2, 3] → [2, 3]"
      metadata.{2,3}.partitions.orders-0.leader: 1 → 2
      metadata.{2,3}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.{2/orders-0,3/orders-0}.leader: 1 → 2
      replicas.{2/orders-0,3/orders-0}.leaderEpoch: 1 → 2
      replicas.{2/orders-0,3/orders-0}.partitionEpoch: 2 → 4
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2, 3], pending: none, startOffset: 0, foll…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker3>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 2, lastFet…"
      metadataLog.versions.0.offset: 7 → 9
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1, 2] → [2, 3]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 4
      metadataLog.committed: 7 → 9
      controller.sessions: "[1, 2, 3] → [2, 3]"
      followers.{2,3}.position: 7 → 9
  - action: RequestMetadata # 2
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.metadata.brokers: "[1, 2, 3] → [2, 3]"
      clients.client1.metadata.partitions.orders-0.leader: 1 → 2
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 1 → 2
