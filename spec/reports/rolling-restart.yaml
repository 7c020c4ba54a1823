model: cluster
about: Two brokers that are restarted one after the other, as soon as the first one is ready
report:
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3749
  happened: Partitions go offline during a rolling restart.
  outcomes:
    - check: --goal a-partition-is-without-a-leader
      verdict: reached
      steps: 9
      means: The second broker stops before the first one is back in the ISR.
    - check: --goal a-partition-is-without-a-leader --set shutdowns=inSync
      verdict: unreached
      means: A restart that waits until all replicas are in sync leaves no partition without a leader.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  shutdowns: oneByOne
  budgets: { controlledShutdowns: 2, brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
