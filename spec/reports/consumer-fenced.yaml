# The leader is in epoch 1 after a reassignment, and brokers give epoch 0 to clients.
property: clients-recover
model: cluster
report:
  source: https://issues.apache.org/jira/browse/KAFKA-9212
  happened: After a reassignment the leader rejects a consumer repeatedly, because its leader epoch is too old.
  outcomes:
    - verdict: violated
      means: New metadata has the old epoch too, so the consumer reads nothing.
    - check: --set kafka.consumer=idle
      verdict: fixed
      means: Producers send no leader epoch, so they continue.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    reassignmentEpoch: forgotten
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { reassignments: 1 }
steps:
  - { action: ReverseReplicas, choice: { broker: 1, partition: orders-0 } }
