# KAFKA-19497: If a topic is created and deleted between two metadata reads of a broker, the broker lists this topic forever.
# 1. A topic is created, and deleted again.
# 2. The broker reads both as one change. It adds the new topic, and ignores the deletion of a topic that it did not know.
# Fixed: A deletion also removes a topic that was created in the same change.
#
# Violated: KAFKA-19497: If a topic is created and deleted between two metadata reads of a broker, the broker lists this topic forever.
# The trace has 2 steps, and 3 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-19497.yaml

format: quorate-trace/2
property: bootstrap-answers-agree
says: "KAFKA-19497: If a topic is created and deleted between two metadata reads of a broker, the broker lists this topic forever."
model: kraft
baseline: defaults-2026
config:
  kraft: { createdAndDeleted: created }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: false } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 11, depth: 5, shortest: true }
where: { broker: 1, answers: { brokers: [ 1 ], leaders: { orders-0: 1@0 } }, expected: { brokers: [ 1 ], leaders: {} } }
steps:
  - action: CreateTopic # 1
    choice: { topic: orders, startIndex: 0 }
    changes:
      counters.topicIds: 0 → 1
      budgets.topicsCreated: 1 → 0
      metadataLog.versions: "+ {offset: 3, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: DeleteTopic # 2
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.deletedTopicIds: "[] → [1]"
      metadataLog.committed: 2 → 4
  - action: ReadMetadata # 2
    choice: { broker: 1, upTo: newest }
    changes:
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 0}"
      metadataLog.versions: "− {offset: 2, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…  − {offset: 3, metadata: {brokers: {1: {epoch: 1, isFenced: false,…"
      followers.1.position: 2 → 4
  - action: RequestMetadata # 3
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.metadata.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 0}"
