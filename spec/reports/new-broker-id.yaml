# The broker of the only replica comes back as broker 3.
property: partitions-are-led
model: cluster
report:
  source: https://github.com/bitnami/charts/pull/2028
  happened: After each restart the brokers have higher ids than before, although their disks are the same.
  outcomes:
    - verdict: violated
      means: A broker with another id is another broker. It has no replica of the partition, and is not elected.
    - check: --set kafka.uncleanElection=on
      verdict: violated
      means: Unclean election does not help, because it chooses among the replicas too.
    - check: --set kafka.topics.orders.replicationFactor=2
      verdict: fixed
      means: With a second replica the partition has a leader.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    spareBrokers: 1
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokersRemoved: 1, brokersAdded: 1 }
steps:
  - { action: RemoveBroker, choice: { broker: 1 } }
  - { action: AddBroker, choice: { broker: 3 } }
