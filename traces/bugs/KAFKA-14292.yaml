# KAFKA-14292: Every heartbeat prolongs a broker's controlled shutdown, as long as the metadata log grows.
# 1. Broker 1 shuts down, and the controller elects other leaders for its partitions. Broker 1 may stop when broker 2 has read that.
# 2. The configuration of a topic changes.
# 3. With the next heartbeat, broker 1 has to wait until broker 2 has read this too.
# Fixed: The controller sets only once which offset the other brokers must have reached.
#
# Violated: KAFKA-14292: Every heartbeat prolongs a broker's controlled shutdown, as long as the metadata log grows.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-14292.yaml

format: quorate-trace/2
property: brokers-wait-for-no-later-metadata
says: "KAFKA-14292: Every heartbeat prolongs a broker's controlled shutdown, as long as the metadata log grows."
model: kraft
baseline: defaults-2026
config:
  kraft: { shutdownOffset: moved }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, slowFollowers: 0, records: 0,
    topicsCreated: 0, topicsDeleted: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 24, depth: 5, shortest: true }
where: { broker: 1, waitsFor: 6, before: 5 }
steps:
  - action: ShutDownBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.shutdown: "none → {attempts: 0, asked: none}"
      budgets.controlledShutdowns: 1 → 0
  - action: SendHeartbeat # 2
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.stopping: "{} → {1: 5}"
  - action: AlterMinInsyncReplicas # 3
    choice: { topic: orders, minInsyncReplicas: 2 }
    changes:
      budgets.configsAltered: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: SendHeartbeat # 4
    choice: { broker: 1 }
    changes:
      controller.stopping.1: 5 → 6
