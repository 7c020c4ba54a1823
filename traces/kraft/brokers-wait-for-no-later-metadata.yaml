# Violated: A heartbeat unfences a broker that has read its own registration. A controlled shutdown waits only until the other brokers have read of it, not for later metadata. Wrong here: a broker must have read all metadata to be unfenced (before KAFKA-13959)
# The trace has 3 steps.
# See it happen: quorate replay traces/kraft/brokers-wait-for-no-later-metadata.yaml

format: quorate-trace/2
property: brokers-wait-for-no-later-metadata
says: "A heartbeat unfences a broker that has read its own registration. A controlled shutdown waits only until the other brokers have read of it, not for later metadata. Wrong here: a broker must have read all metadata to be unfenced (before KAFKA-13959)"
model: kraft
baseline: defaults-2026
config:
  kraft: { preVoteAfterResignation: granted, soleVoterFlush: beforeCommit, removedVoter: stands, lateRemoval: resigns,
    elrAfterReassignment: onlyReplicas, unfencing: atLogEnd, knownChange: keepsPending, isrAnswers: afterMetadata,
    secondReassignment: replaces }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0, controllerCrashes: 0, controllerTailLosses: 0,
    voterChanges: 0, electionTimeouts: 0 }
found: { by: random, seed: 1, path: "25:0:0", runs: 75, steps: 396, shrunkFrom: 3, shortest: true }
where: { broker: 1, registered: 1, hasRead: 4 }
steps:
  - action: ExpireSession # 1
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      controller.sessions: "[1, 2] → [2]"
  - action: CommitMetadata # 2
    choice: {}
    changes:
      metadataLog.committed: 4 → 5
  - action: SendHeartbeat # 3
    choice: { broker: 1 }
    changes:
      controller.sessions: "[2] → [2, 1]"
      followers.1.mustRead: absent → 5
