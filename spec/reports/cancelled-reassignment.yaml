# Broker 1 is down while the partition moves from broker 2 to broker 3. Then broker 2 fails as well, broker 3 leads, and somebody
# cancels the move.
property: cluster-heals
model: cluster
report:
  source: https://github.com/linkedin/kafka/pull/422 (KAFKA-14424)
  happened: A reassignment is cancelled while the old replicas are down. The partition stays without a leader, though all brokers run again.
  outcomes:
    - verdict: violated
      means: The ISR has only a broker that is no longer a replica, so nobody can be elected.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 2, reassignments: 2 }
steps:
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: ExpireLostSession, choice: { client: broker1 } }
  - { action: ReassignReplica, choice: { broker: 2, partition: orders-0, from: 2, to: 3 } }
  - { action: HandleFetch, choice: { follower: 3, leader: 2, partition: orders-0 } }
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: ExpireLostSession, choice: { client: broker2 } }
  - { action: CancelReassignment, choice: { broker: 3, partition: orders-0 } }
