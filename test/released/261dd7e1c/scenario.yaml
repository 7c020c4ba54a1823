model: cluster
about: An administrator may force an unclean election
otherBudgets: 0
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 }
  start: settled
  prompt: [clients, zookeeper, control, checkpoints, fetches]
  budgets: { records: 1, brokerCrashes: 2, uncleanElections: 1 }
knownDefects: all
allowedLosses: { uncleanElections: [affected] }
properties: [acknowledged-records-survive]
run: { engine: exhaustive }
