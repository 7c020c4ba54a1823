model: cluster
about: Two replicas, both of which acks=all needs, and a broker that does not come back
report:
  source: https://github.com/PostHog/posthog/pull/17744
  happened: Two replicas and min.insync.replicas=2. During the maintenance of one broker nobody could write.
  outcomes:
    - verdict: violated
      steps: 1
      means: Writes with acks=all are rejected until a second replica is back.
    - check: --set kafka.topics.orders.minInsyncReplicas=1
      verdict: holds
      means: With min.insync.replicas=1 writes continue, with a single replica.
    - check: --set kafka.brokers=3 --set kafka.topics.orders.replicationFactor=3
      verdict: holds
      means: With a third replica they continue on two replicas.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokersRemoved: 1, brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [writes-go-on]
run: { engine: exhaustive }
