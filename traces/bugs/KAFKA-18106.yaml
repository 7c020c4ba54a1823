# KAFKA-18106: A leader that crashes and registers again before it is fenced continues to lead in the same epoch, although it may have lost records.
# 1. The leader crashes, and starts again.
# 2. Its session has ended, and it registers before the controller has fenced it. Nothing changes for its partition. So it is still the leader, in the same epoch, and perhaps without its last records.
# Fixed: If a broker registers and cannot confirm a clean shutdown, the controller removes it from all ISRs, and other replicas lead in its place.
#
# Violated: KAFKA-18106: A leader that crashes and registers again before it is fenced continues to lead in the same epoch, although it may have lost records.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-18106.yaml

format: quorate-trace/2
property: isr-members-are-live
says: "KAFKA-18106: A leader that crashes and registers again before it is fenced continues to lead in the same epoch, although it may have lost records."
model: kraft
baseline: defaults-2026
config:
  kraft: { returnBeforeFencing: ignored }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, lateFencings: 1 }
found: { by: exhaustive, states: 10, depth: 4, shortest: true }
where: { partition: orders-0, leader: 1, leaderEpoch: 1 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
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
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 4 → none
  - action: RestartBroker # 2
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
      replicas.2/orders-0.fetcher.awaiting: true → false
  - action: RegisterBeforeFencing # 3
    choice: { broker: 1 }
    changes:
      budgets.lateFencings: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 5, isFenced: true, isStop…"
      followers.1.registering: none → 5
