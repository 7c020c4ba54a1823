model: cluster
about: A topic with one replica and min.insync.replicas=2
report:
  source: https://github.com/edenhill/kcat/issues/184
  happened: Every write with acks=all was rejected, although the only replica was running.
  outcomes:
    - check: --set kafka.profile=kafka-3.6
      verdict: violated
      steps: 0
      means: Before Kafka 3.7 the topic requires more replicas than it has, so nobody can ever write to it.
    - verdict: holds
      means: Since Kafka 3.7 a topic never requires more replicas than it has.
    - check: --set kafka.profile=kafka-3.6 --set kafka.topics.orders.minInsyncReplicas=1
      verdict: holds
      means: With min.insync.replicas=1 writes work in every version.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 1
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 2 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 0, records: 1, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [writes-go-on]
run: { engine: exhaustive }
