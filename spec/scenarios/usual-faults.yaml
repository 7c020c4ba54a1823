# One cluster on ZooKeeper under the most common faults. It is a good start for a scenario of your own.
# Copy it and change what you like (`quorate check FILE`), or try a change first: `quorate check usual-faults --set kafka.brokers=4`.
model: cluster
about: Three ZooKeeper servers, three brokers, two topics, one client, and the usual faults

config:
  zookeeper:
    servers: 3
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    topics:
      orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 }
      payments: { partitions: 2, replicationFactor: 2, minInsyncReplicas: 1 }
  # How often each may happen in one run. Recovery (restarts, healed network partitions) has no budget.
  budgets:
    serverCrashes: 2
    timeouts: 2
    sessionExpiries: 1
    cuts: 2
    brokerCrashes: 2
    controlledShutdowns: 1
    slowFollowers: 1
    controllerMoves: 1
    records: 4
    retentions: 1
    topicsCreated: 1
    topicsDeleted: 1
    configsAltered: 1
    preferredElections: 1
    reassignments: 1

knownBugs: all

# This cluster has weak settings. Remove a line to see the loss that it accepts.
allowedLosses:
  weakAcks: [affected]

run:
  engine: random
  runs: 820
  depth: 150
  seed: 1
