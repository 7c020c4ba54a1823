# Violated: Some controller has the committed metadata, also while nobody leads, unless half of the voters or more have lost their disks. Wrong here: the only voter commits a record before it is on disk
# The trace has 2 steps.
# See it happen: quorate replay traces/kraft/committed-metadata-is-durable.yaml

format: quorate-trace/2
property: committed-metadata-is-durable
says: "Some controller has the committed metadata, also while nobody leads, unless half of the voters or more have lost their disks. Wrong here: the only voter commits a record before it is on disk"
model: kraft
baseline: defaults-2026
config:
  kraft: { grain: voters, controllers: 1, spareControllers: 0, preVoteAfterResignation: granted, removedVoter: stands,
    lateRemoval: resigns, lastOtherVoter: checked, removedLastLeader: skipped, elrAfterReassignment: onlyReplicas,
    lastLeaderOnMinIsrChange: cleared, knownChange: keepsPending, isrAnswers: afterMetadata,
    replicaDirectories: tracked, secondReassignment: replaces, endAtElection: noticed }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    consumer: idle, lowerMinIsr: atNextChange }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, voterChanges: 0, electionTimeouts: 0,
    freeReassignments: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: random, seed: 1, path: "2:0:0", runs: 66, steps: 172, shrunkFrom: 4, shortest: true }
where: { offset: 3 }
steps:
  - action: CrashController # 1
    choice: { voter: 1 }
    changes:
      budgets.controllerCrashes: 1 → 0
      quorum.1.isUp: true → false
      quorum.1.role: leader → unattached
      quorum.1.log: "+ {offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  + {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      controller.voter: 1 → none
      controller.isActive: true → false
  - action: RestartControllerWithoutTail # 2
    choice: { voter: 1 }
    changes:
      budgets.controllerTailLosses: 1 → 0
      quorum.1.isUp: false → true
      quorum.1.role: unattached → leader
      quorum.1.epoch: 1 → 2
      quorum.1.onDisk: 2 → none
      quorum.1.log: "− {offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isStop…  − {offset: 3, metadata: {brokers: {1: {epoch: 2, isFenced: false,…"
      metadataLog.versions: "[{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto… → [{offset: 2, metadata: {brokers: {1: {epoch: 2, isFenced: true, isSto…"
      controller.epoch: 1 → 2
      controller.voter: none → 1
      controller.isActive: false → true
