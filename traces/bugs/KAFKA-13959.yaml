# KAFKA-13959: A fenced broker is unfenced only after it has read everything in the metadata log, which keeps growing.
# 1. The session of a running broker ends, and the controller fences it.
# 2. Its next heartbeat could unfence it, because it read its own registration long ago. But the controller also waits until the broker has read that it is fenced.
# Fixed: A broker is unfenced once it has read its own registration.
#
# Violated: KAFKA-13959: A fenced broker is unfenced only after it has read everything in the metadata log, which keeps growing.
# The trace has 3 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13959.yaml

format: quorate-trace/2
property: brokers-wait-for-no-later-metadata
says: "KAFKA-13959: A fenced broker is unfenced only after it has read everything in the metadata log, which keeps growing."
model: kraft
baseline: defaults-2026
config:
  kraft: { unfencing: atLogEnd }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 6, depth: 4, shortest: true }
where: { broker: 1, registered: 1, hasRead: 2 }
steps:
  - action: ExpireSession # 1
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 3, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      controller.sessions: "[1] → []"
  - action: CommitMetadata # 2
    choice: {}
    changes:
      metadataLog.committed: 2 → 3
  - action: SendHeartbeat # 3
    choice: { broker: 1 }
    changes:
      controller.sessions: "[] → [1]"
      followers.1.mustRead: absent → 3
