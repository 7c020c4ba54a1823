# Violated: If a controller knows that its leader has resigned, it does not reject a pre-vote because of that leader. Wrong here: a follower rejects pre-votes because of a leader that has resigned (KAFKA-20895)
# The trace has 3 steps.
# See it happen: quorate replay traces/kraft/resigned-leaders-are-forgotten.yaml

format: quorate-trace/2
property: resigned-leaders-are-forgotten
says: "If a controller knows that its leader has resigned, it does not reject a pre-vote because of that leader. Wrong here: a follower rejects pre-votes because of a leader that has resigned (KAFKA-20895)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0,
    controllerTailLosses: 0, controllerStops: 1, voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "38:0:0", runs: 98, steps: 778, shrunkFrom: 3, shortest: true }
where: { from: 2, to: 3, leader: 1 }
steps:
  - action: StopLeading # 1
    choice: { voter: 1 }
    changes:
      budgets.controllerStops: 1 → 0
      quorum.1.role: leader → resigned
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.told: "[] → [2, 3]"
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: StandForElection # 2
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: RequestVote # 3
    choice: { from: 2, to: 3 }
    changes:
      quorum.2.refusals: "[] → [3]"
