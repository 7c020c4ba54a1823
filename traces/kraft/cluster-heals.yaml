# Violated: Once faults stop, the cluster recovers. Wrong here: a new controller starts no sessions, so it never fences a broker that is already dead (KAFKA-18138)
# The trace has 2 steps, and 1 after faults stop.
# See it happen: quorate replay traces/kraft/cluster-heals.yaml

format: quorate-trace/2
property: cluster-heals
says: "Once faults stop, the cluster recovers. Wrong here: a new controller starts no sessions, so it never fences a broker that is already dead (KAFKA-18138)"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    lastOtherVoter: checked, elrAfterReassignment: onlyReplicas, failoverSessions: none, knownChange: keepsPending,
    isrAnswers: afterMetadata, secondReassignment: replaces, endAtElection: noticed }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 1, controllerCrashes: 0,
    controllerTailLosses: 0, voterChanges: 0, electionTimeouts: 0, memberChanges: 0, secondBrokers: 0 }
found: { by: random, seed: 1, path: "54:0:0", runs: 555, steps: 3406, shrunkFrom: 4 }
where: { what: a partition without a leader, partition: orders-0, leader: 1, isr: [ 2, 1 ] }
steps:
  - action: RemoveBroker # 1
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → removed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      budgets.brokersRemoved: 1 → 0
      followers.1.position: 4 → none
  - action: ChangeController # 2
    choice: { keeps: 4 }
    changes:
      budgets.controllerFailovers: 1 → 0
      controller.epoch: 1 → 2
      controller.sessions: "[1, 2] → []"
healing:
  - action: SendHeartbeat # 1
    choice: { broker: 2 }
    changes:
      controller.sessions: "[] → [2]"
