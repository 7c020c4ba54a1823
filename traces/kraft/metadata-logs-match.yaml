# Violated: If two controllers have a record with the same offset and epoch, they also have the same records before it. Wrong here: a restarted leader keeps leading in its epoch (KAFKA-10527)
# The trace has 5 steps.
# See it happen: quorate replay traces/kraft/metadata-logs-match.yaml

format: quorate-trace/2
property: metadata-logs-match
says: "If two controllers have a record with the same offset and epoch, they also have the same records before it. Wrong here: a restarted leader keeps leading in its epoch (KAFKA-10527)"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, spareControllers: 0, preVoteAfterResignation: granted, restartedLeader: leads,
    soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns, elrAfterReassignment: onlyReplicas,
    knownChange: keepsPending, isrAnswers: afterMetadata, secondReassignment: replaces }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ clients, control, checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0, configsAltered: 0,
    preferredElections: 0, controllerFailovers: 0, voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "1212:0:0", runs: 3639, steps: 34861, shrunkFrom: 7, shortest: true }
where: { offset: 4, epoch: 1 }
steps:
  - action: DeleteTopic # 1
    choice: { topic: orders }
    changes:
      budgets.topicsDeleted: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: FetchMetadataLog # 2
    choice: { voter: 2, upTo: newest }
    changes:
      quorum.2.log: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…"
  - action: CrashController # 3
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.ends: "{2: 3, 3: 3} → {}"
      quorum.1.onDisk: none → 3
      quorum.1.log: "+ {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  + {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: RestartControllerWithoutTail # 4
    choice: { voter: 1 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.1.isUp: false → true
      quorum.1.role: unattached → leader
      quorum.1.onDisk: 3 → none
      quorum.1.log: "− {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSto…  − {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      metadataLog.versions: "[{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt… → [{offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false, isSt…"
      controller.voter: none → 1
      controller.isActive: false → true
  - action: ExpireSession # 5
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  + {offset: 5, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
