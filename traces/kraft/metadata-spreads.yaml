# Violated: Once faults stop, an active controller commits all metadata, and every running broker reads it. Wrong here: a controller does not stand for election once its log has its removal
# The trace has 2 steps, and 4 after faults stop.
# See it happen: quorate replay traces/kraft/metadata-spreads.yaml

format: quorate-trace/2
property: metadata-spreads
says: "Once faults stop, an active controller commits all metadata, and every running broker reads it. Wrong here: a controller does not stand for election once its log has its removal"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 2, spareControllers: 0, preVoteAfterResignation: granted,
    soleVoterFlush: beforeCommit, lateRemoval: resigns, elrAfterReassignment: onlyReplicas, knownChange: keepsPending,
    isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerTailLosses: 0,
    electionTimeouts: 0 }
found: { by: random, seed: 1, path: "29:0:0", runs: 332, steps: 2292, shrunkFrom: 6 }
where: { what: no active controller }
steps:
  - action: RemoveVoter # 1
    choice: { voter: 1 }
    changes:
      budgets.voterChanges: 1 → 0
      metadataLog.versions: "+ {offset: 6, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CrashController # 2
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 5} → {}"
      quorum.1.onDisk: none → 5
      quorum.1.log: "+ {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 6, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 1 → none
      controller.isActive: true → false
healing:
  - action: StandForElection # 1
    choice: { voter: 2 }
    changes:
      quorum.2.role: follower → prospective
      quorum.2.hasFetched: true → false
      quorum.2.votes: "[] → [2]"
  - action: RestartController # 2
    choice: { voter: 1 }
    changes:
      quorum.1.isUp: false → true
      quorum.1.role: unattached → resigned
      quorum.1.onDisk: 5 → none
  - action: RequestVote # 3
    choice: { from: 2, to: 1 }
    changes:
      quorum.2.role: prospective → unattached
      quorum.2.votes: "[2] → []"
  - action: LeaveEpoch # 4
    choice: { voter: 1 }
    changes:
      quorum.1.role: resigned → unattached
      quorum.1.epoch: 1 → 2
      quorum.1.votedFor: 1 → none
      quorum.1.leader: 1 → none
