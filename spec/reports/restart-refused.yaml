model: cluster
about: A broker that is restarted while another one is down
report:
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/12649
  happened: A rolling update stops. The operator refuses to restart a broker, because a partition has no more in-sync replicas than it needs.
  outcomes:
    - verdict: violated
      means: With one of three replicas down, the restart of another one leaves a single replica, and writes with acks=all stop.
    - check: --set budgets.brokersRemoved=0
      verdict: holds
      means: Once all replicas are back, a restart does no harm.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 1, controlledShutdowns: 1 }
properties: [writes-go-on]
run: { engine: exhaustive }
