# A Kafka cluster without ZooKeeper: three brokers, two topics and a client, under every kind of fault.
# Copy it, change what you like (`quorate check FILE`), or try a change first: `quorate check kraft --set kafka.brokers=4`.
model: kraft
about: A KRaft controller, three brokers, two topics, one client, and a few of every fault

config:
  # Current releases have defects that would end the check early, and hide any other. These settings correct them.
  # Remove a line to get what Kafka does. `quorate bugs removed-replica` explains the first.
  kraft:
    elrAfterReassignment: onlyReplicas # removed-replica
    knownChange: keepsPending # forgotten-isr-request
    isrAnswers: afterMetadata # early-answer
    secondReassignment: replaces # endless-reassignment
    removedVoter: stands # removed-controller
    soleVoterFlush: beforeCommit # unflushed-commit
    lateRemoval: resigns # lingering-leader
    preVoteAfterResignation: granted # KAFKA-20895
  kafka:
    brokers: 3
    topics:
      orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 }
      payments: { partitions: 2, replicationFactor: 2, minInsyncReplicas: 1 }
  # How often each may happen in one run. Healing (restarts, links that carry again) has no budget.
  budgets:
    controllerFailovers: 1
    sessionExpiries: 1
    cuts: 2
    brokerCrashes: 2
    controlledShutdowns: 1
    slowFollowers: 1
    records: 4
    retentions: 1
    topicsCreated: 1
    topicsDeleted: 1
    configsAltered: 1
    preferredElections: 2
    reassignments: 1

properties: all

run:
  engine: random
  runs: 820
  depth: 150
  seed: 1
