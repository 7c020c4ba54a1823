# Broker 1 is down while the topic is deleted. It comes back, and a topic of the same name is created.
property: deleted-topics-stay-deleted
model: cluster
report:
  source: https://github.com/linkedin/kafka/pull/337 (KAFKA-10548)
  happened: The deletion of a topic is stuck, because a broker with one of its replicas has failed.
  outcomes:
    - verdict: passed
      means: The topic stays marked for deletion until that broker is back and has deleted its replica. The new topic is empty.
    - check: --set kafka.topicDeletion=liveReplicas
      verdict: violated
      means: If the controller did not wait, the old records would be in the new topic.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    topicIds: "off"
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { brokerCrashes: 1, records: 1, topicsDeleted: 1, topicsCreated: 1 }
steps:
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: ExpireLostSession, choice: { client: broker1 } }
  - { action: DeleteTopic, choice: { broker: 2, topic: orders } }
  - { action: RestartBroker, choice: { broker: 1 } }
  - { action: ConnectToZooKeeper, choice: { broker: 1, server: 1 } }
  - { action: CreateTopic, choice: { broker: 2, topic: orders, startIndex: 0 } }
