model: cluster
about: A consumer reads from followers, and has its metadata from a time when the follower was down
report:
  source: https://github.com/apache/kafka/pull/12956 (KAFKA-14379)
  happened: The leader sends a consumer to a follower that the consumer's metadata lacks. The consumer does not fetch from it.
  outcomes:
    - check: --set kafka.profile=kafka-3.3
      verdict: violated
      means: The consumer reads nothing until something refreshes its metadata.
    - verdict: holds
      means: Since 3.4 it requests new metadata at once.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    consumerReplica: follower
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { brokerCrashes: 1, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [clients-recover]
run: { engine: exhaustive }
