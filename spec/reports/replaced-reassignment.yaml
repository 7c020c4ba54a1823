# Broker 2 is down while the partition moves from broker 1 to broker 3. Then broker 1 fails as well, broker 3 leads, and somebody
# moves the partition to broker 4 instead.
property: cluster-heals
model: cluster
report:
  source: https://github.com/apache/kafka/pull/13451 (KAFKA-14808)
  happened: A second reassignment removes the replica that leads, and the partition has no leader.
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
    brokers: 4
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 2, reassignments: 2 }
steps:
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: ExpireLostSession, choice: { client: broker2 } }
  - { action: ReassignReplica, choice: { broker: 1, partition: orders-0, from: 1, to: 3 } }
  - { action: HandleFetch, choice: { follower: 3, leader: 1, partition: orders-0 } }
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: ExpireLostSession, choice: { client: broker1 } }
  - { action: ReassignReplica, choice: { broker: 3, partition: orders-0, from: 3, to: 4 } }
