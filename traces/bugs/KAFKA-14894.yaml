# KAFKA-14894: A broker that loads a snapshot keeps the topics that were deleted since it last read metadata.
# 1. A topic is deleted.
# 2. The broker is so far behind that the log no longer contains the deletion. It loads a snapshot, which says nothing about the topic.
# Fixed: The broker removes everything that is not in the snapshot.
#
# Violated: KAFKA-14894: A broker that loads a snapshot keeps the topics that were deleted since it last read metadata.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-14894.yaml

format: quorate-trace/2
property: bootstrap-answers-agree
says: "KAFKA-14894: A broker that loads a snapshot keeps the topics that were deleted since it last read metadata."
model: kraft
baseline: defaults-2026
config:
  kraft: { snapshotLoad: merges }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, snapshotsLoaded: 1 }
found: { by: exhaustive, states: 5, depth: 4, shortest: true }
where: { broker: 1, answers: { brokers: [ 1 ], leaders: { orders-0: 1@1 } }, expected: { brokers: [ 1 ], leaders: {} } }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 3, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: CommitMetadata # 2
    choice: {}
    changes:
      history.deletedTopicIds: "[] → [1]"
      metadataLog.committed: 2 → 3
  - action: LoadSnapshot # 3
    choice: { broker: 1 }
    changes:
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      budgets.snapshotsLoaded: 1 → 0
      metadataLog.versions: "− {offset: 2, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.1.position: 2 → 3
