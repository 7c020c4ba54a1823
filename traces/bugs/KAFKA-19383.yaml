# KAFKA-19383: A deleted topic reappears on a broker that reads the deletion together with a min.insync.replicas change of a new topic with the same name.
# 1. A topic is deleted, and created again.
# 2. Its `min.insync.replicas` changes. The record of this change contains the name of the topic.
# 3. The broker reads all of this as one change. It searches for the name and finds the old topic. So the old topic exists again, under its old ID.
# Fixed: The broker searches for the topic's name only among the topics that exist.
#
# Violated: KAFKA-19383: A deleted topic reappears on a broker that reads the deletion together with a min.insync.replicas change of a new topic with the same name.
# The trace has 3 steps, and 3 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-19383.yaml

format: quorate-trace/2
property: bootstrap-answers-agree
says: "KAFKA-19383: A deleted topic reappears on a broker that reads the deletion together with a min.insync.replicas change of a new topic with the same name."
model: kraft
baseline: defaults-2026
config:
  kraft: { clearedTopics: alsoDeleted }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, preferredElections: 0,
    controllerFailovers: 0 }
found: { by: exhaustive, states: 121, depth: 6, shortest: true }
where: { broker: 1, answers: { brokers: [ 1, 2 ], leaders: { orders-0: 1@1 } },
    expected: { brokers: [ 1, 2 ], leaders: { orders-0: 1@0 } } }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: CreateTopic # 2
    choice: { topic: orders, startIndex: 0 }
    changes:
      counters.topicIds: 1 → 2
      budgets.topicsCreated: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: AlterMinInsyncReplicas # 3
    choice: { topic: orders, minInsyncReplicas: 2 }
    changes:
      budgets.configsAltered: 1 → 0
      metadataLog.versions: "+ {offset: 7, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
healing:
  - action: CommitMetadata # 1
    choice: {}
    changes:
      history.deletedTopicIds: "[] → [1]"
      metadataLog.committed: 4 → 7
  - action: ReadMetadata # 2
    choice: { broker: 1, upTo: newest }
    changes:
      followers.1.position: 4 → 7
  - action: ReadMetadata # 3
    choice: { broker: 2, upTo: newest }
    changes:
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…  − {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false,…"
      followers.2.position: 4 → 7
