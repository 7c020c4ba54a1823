# KAFKA-15345: A newly elected controller becomes active before a record of its epoch is committed.
# 1. The quorum leader crashes, and another controller is elected.
# 2. It makes decisions at once, based on metadata that the majority may not have.
# Fixed: A controller becomes active only when it has read the first record of its epoch. It can read this record only after it is committed.
#
# Violated: KAFKA-15345: A newly elected controller becomes active before a record of its epoch is committed.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-15345.yaml

format: quorate-trace/2
property: active-controllers-lead
says: "KAFKA-15345: A newly elected controller becomes active before a record of its epoch is committed."
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, controllerClaim: whenElected }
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
found: { by: exhaustive, states: 29, depth: 6, shortest: true }
where: { controller: 2, epoch: 2, role: leader }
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
  - action: StandForElection # 3
    choice: { voter: 3 }
    changes:
      quorum.3.role: follower → prospective
      quorum.3.hasFetched: true → false
      quorum.3.votes: "[] → [3]"
  - action: RequestVote # 4
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: prospective → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: none → 2
      quorum.2.leader: 1 → none
  - action: RequestVote # 5
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.role: candidate → leader
      quorum.2.leader: none → 2
      quorum.2.votes: "[2] → []"
      quorum.2.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      quorum.3.role: prospective → unattached
      quorum.3.epoch: 1 → 2
      quorum.3.votedFor: 1 → 2
      quorum.3.leader: 1 → none
      quorum.3.votes: "[3] → []"
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.epoch: 1 → 2
      controller.voter: none → 2
      controller.isActive: false → true
