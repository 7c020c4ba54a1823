model: cluster
about: A record with acks=1, and a leader that crashes
report:
  source: https://conduktor.io/blog/kafka-network-partition-split-brain-failures
  happened: Records that were acknowledged with acks=1 are lost with their leader. People expect min.insync.replicas=2 to help.
  outcomes:
    - check: --goal a-record-with-acks-1-is-lost
      verdict: reached
      steps: 3
      means: Kafka allows this loss. min.insync.replicas does not matter for acks=1.
    - check: --property acknowledged-records-survive --set kafka.acks=["all"]
      verdict: holds
      means: With acks=all the same crash loses nothing.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    acks: ["1"]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 1, records: 1, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
