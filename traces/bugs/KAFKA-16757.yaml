# KAFKA-16757: The controller fences a running broker that registers again after an upgrade.
# 1. The cluster is upgraded to a metadata version that knows of log directories. So the broker registers again, and the controller fences it as if it had just started.
# Fixed: A process that registers again keeps its state.
#
# Violated: KAFKA-16757: The controller fences a running broker that registers again after an upgrade.
# The trace has 1 step.
# See it happen: quorate replay traces/bugs/KAFKA-16757.yaml

format: quorate-trace/2
property: registrations-last
says: "KAFKA-16757: The controller fences a running broker that registers again after an upgrade."
model: kraft
baseline: defaults-2026
config:
  kraft: { registeredAgain: fenced }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    acks: [ all ], consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, registrationsRepeated: 1 }
found: { by: exhaustive, states: 2, depth: 2, shortest: true }
where: { broker: 1, brokerEpoch: 3, before: 1 }
steps:
  - action: RegisterAgain # 1
    choice: { broker: 1 }
    changes:
      budgets.registrationsRepeated: 1 → 0
      metadataLog.versions: "+ {offset: 3, metadata: {brokers: {1: {epoch: 3, isFenced: true, isStop…"
      followers.1.registering: none → 3
