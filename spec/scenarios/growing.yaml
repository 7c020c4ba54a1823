# A cluster of four brokers that grows, shrinks and is repaired while it runs: brokers are added and removed, topics
# expanded, replicas moved, disks lost, and somebody starts a second broker with an id that is taken.
model: cluster
about: Four brokers and a spare one; brokers added and removed, topics expanded, disks and unflushed records lost

config:
  zookeeper: { servers: 3 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 4
    spareBrokers: 1
    topics:
      orders: { partitions: 2, expandsTo: 3, replicationFactor: 3, minInsyncReplicas: 2 }
      audit: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, exists: false }
  budgets:
    serverCrashes: 2
    sessionExpiries: 1
    cuts: 2
    brokerCrashes: 2
    lostTails: 1
    lostDisks: 1
    slowFollowers: 1
    controllerMoves: 1
    secondBrokers: 1
    records: 4
    topicsCreated: 1
    topicsDeleted: 1
    topicsExpanded: 1
    configsAltered: 1
    preferredElections: 1
    reassignments: 1
    brokersAdded: 1
    brokersRemoved: 1

properties: all

# Known bugs of the release. `quorate bugs undone-reassignment` explains one.
knownBugs: all

allowedLosses:
  secondBrokers: [affected]   # the records of the process that is replaced
  weakAcks: [affected]
  minIsrOne: [affected]

run: { engine: random, runs: 500, depth: 200, seed: 1 }
