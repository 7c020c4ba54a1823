# The fix does not say how a consumer gets ahead of its leader. Here the topic is created again, with a new id.
model: cluster
about: A consumer checks its position at a leader that does not know the epoch of its last record
report:
  source: https://github.com/apache/kafka/pull/8486 (KAFKA-9840)
  happened: A consumer does not notice that the leader has returned an undefined offset for the end of an epoch.
  outcomes:
    - check: --set kafka.undefinedEpochEnd=seeks
      verdict: violated
      means: With the old rule, the consumer moves to the offset -1.
    - check: --set kafka.profile=kafka-2.4
      verdict: holds
      means: Kafka 2.4 has the old rule, but no topic ids. Its client ignores the new topic, so it never asks this leader.
    - verdict: holds
      means: Since 2.6 it resets its offset.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    acks: [all]
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: restarted
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { records: 1, topicsDeleted: 1, topicsCreated: 1, brokerCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, configsAltered: 0, preferredElections: 1, serverCrashes: 0, controllerMoves: 0 }
properties: [clients-do-not-fail]
run: { engine: exhaustive }
