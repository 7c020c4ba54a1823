# KAFKA-17333: A quorum leader that restarts has resigned, but still announces itself as leader, so its controller becomes active.
# 1. The quorum leader crashes and restarts.
# 2. Its controller is active, and nothing that it writes is ever committed.
# Fixed: A leader that has resigned does not announce itself as leader.
#
# Violated: KAFKA-17333: A quorum leader that restarts has resigned, but still announces itself as leader, so its controller becomes active.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-17333.yaml

format: quorate-trace/2
property: active-controllers-lead
says: "KAFKA-17333: A quorum leader that restarts has resigned, but still announces itself as leader, so its controller becomes active."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, restartedController: active }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 7, depth: 3, shortest: true }
where: { controller: 1, epoch: 1, role: resigned }
steps:
  - action: CrashController # 1
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.1.catchUpAt: "{2: 0, 3: 0} → absent"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: RestartController # 2
    choice: { voter: 1 }
    changes:
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 3 → none
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: none → 1
      controller.isActive: false → true
