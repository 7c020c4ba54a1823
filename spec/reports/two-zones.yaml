model: cluster
about: Three replicas in two availability zones, one of which fails
report:
  source: https://github.com/MicrosoftDocs/azure-docs/issues/81191
  happened: A team assumes that replicas in several zones, min.insync.replicas and acks=all are enough to write through the loss of a zone.
  outcomes:
    - verdict: violated
      steps: 1
      means: One of two zones has two of the three replicas. Without it, only one is left, and acks=all needs two.
    - check: --set sites.a.processes=["broker1"]
      verdict: holds
      means: With a zone for each replica, writes continue.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 } }
  sites: { a: { processes: [broker1, broker2], cuts: 0, failures: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [writes-go-on]
run: { engine: exhaustive }
