model: cluster
about: A broker that starts with the id of a registered one
report:
  source: https://github.com/confluentinc/examples/issues/390
  happened: A broker does not start, because its node in ZooKeeper exists and belongs to another session.
  outcomes:
    - verdict: holds
      means: The registration of a running broker is protected. The new process can start once the session of the old one has ended.
    - check: --set kafka.brokerRegistration=overwrite
      verdict: violated
      means: If it could take the id, two processes would serve the same replicas.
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
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, secondBrokers: 1 }
properties: [one-registration-per-broker]
run: { engine: exhaustive }
