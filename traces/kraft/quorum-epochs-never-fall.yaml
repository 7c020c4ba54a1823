# Violated: No controller goes back to an earlier quorum epoch. Wrong here: a controller forgets its epoch when it restarts
# The trace has 3 steps.
# See it happen: quorate replay traces/kraft/quorum-epochs-never-fall.yaml

format: quorate-trace/2
property: quorum-epochs-never-fall
says: "No controller goes back to an earlier quorum epoch. Wrong here: a controller forgets its epoch when it restarts"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVote: "off", preVoteAfterResignation: granted,
    electionState: forgotten, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    voterChanges: 0 }
found: { by: random, seed: 1, path: "28:0:0", runs: 193, steps: 1582, shrunkFrom: 3, shortest: true }
where: { controller: 2, epoch: 1, before: 2 }
steps:
  - action: TimeOutEarly # 1
    choice: { voter: 2 }
    changes:
      budgets.electionTimeouts: 1 → 0
      quorum.2.role: follower → candidate
      quorum.2.epoch: 1 → 2
      quorum.2.votedFor: 1 → 2
      quorum.2.leader: 1 → none
      quorum.2.hasFetched: true → false
      quorum.2.isEarly: false → true
      quorum.2.votes: "[] → [2]"
  - action: CrashController # 2
    choice: { voter: 2 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.2.isUp: true → false
      quorum.2.role: candidate → unattached
      quorum.2.isEarly: true → false
      quorum.2.votes: "[2] → []"
  - action: RestartController # 3
    choice: { voter: 2 }
    changes:
      quorum.2.isUp: false → true
      quorum.2.epoch: 2 → 1
      quorum.2.votedFor: 2 → none
