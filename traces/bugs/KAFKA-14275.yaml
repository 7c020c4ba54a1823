# KAFKA-14275: A standby controller that could not apply a record takes over with incomplete metadata.
# 1. A standby controller fails to apply a committed record, and continues without it.
# 2. The leader crashes. The standby has a complete log, so it is elected.
# Fixed: The error is fatal on a standby controller, as it is on the active one.
#
# Violated: KAFKA-14275: A standby controller that could not apply a record takes over with incomplete metadata.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-14275.yaml

format: quorate-trace/2
property: quorum-leaders-have-all-metadata
says: "KAFKA-14275: A standby controller that could not apply a record takes over with incomplete metadata."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, failedReplay: skips }
  kafka: { brokers: 1, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } } }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, elections, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerTailLosses: 0, failedReplays: 1,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: exhaustive, states: 38, depth: 5, shortest: true }
where: { controller: 3, lacks: a committed record }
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
  - action: StandForElection # 2
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
      quorum.2.refusals: "[] → [3]"
  - action: FailToApplyRecord # 3
    choice: { voter: 3 }
    changes:
      budgets.failedReplays: 1 → 0
      quorum.3.hasSkippedRecord: absent → true
  - action: StandForElection # 4
    choice: { voter: 3 }
    changes:
      quorum.2.role: prospective → follower
      quorum.{2,3}.epoch: 1 → 2
      quorum.2.votedFor: none → 3
      quorum.{2,3}.leader: 1 → 3
      quorum.2.votes: "[2] → []"
      quorum.2.refusals: "[3] → []"
      quorum.3.role: follower → leader
      quorum.3.votedFor: 1 → 3
      quorum.3.hasFetched: true → false
      quorum.3.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.epoch: 1 → 2
      controller.voter: none → 3
      controller.sessions: "[1] → []"
