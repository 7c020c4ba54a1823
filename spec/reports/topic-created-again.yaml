# The client knows leader epoch 1 of the first topic. The leader epoch of the second one is 0.
property: clients-recover
model: cluster
report:
  source: https://github.com/twmb/franz-go/issues/119 (KAFKA-12257)
  happened: A topic is deleted and recreated. Its leader epochs begin at 0 again, and clients ignore all metadata about it.
  outcomes:
    - verdict: violated
      means: A client without topic ids asks the old leader forever, until it is restarted.
    - check: --set kafka.topicIds=on
      verdict: fixed
      means: With topic ids, the client notices that the topic is another one.
    - check: --set kafka.topicIds=on --set kafka.clientTopicIds=ignored
      verdict: violated
      means: In Kafka 2.8 topics have ids, but clients do not compare them.
    - check: --set kafka.clients=2
      verdict: violated
      means: That another client can write does not help this one.
    - check: --set kafka.clients=2 --set kafka.topicIds=on
      verdict: fixed
      means: With topic ids, both clients can write.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    topicIds: "off"
    metadataEpoch: compared
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 1, topicsDeleted: 1, topicsCreated: 1 }
steps:
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: ExpireLostSession, choice: { client: broker1 } }
  - { action: RequestMetadata, choice: { broker: 2, client: 1 } }
  - { action: RestartBroker, choice: { broker: 1 } }
  - { action: ConnectToZooKeeper, choice: { broker: 1, server: 1 } }
  - { action: DeleteTopic, choice: { broker: 2, topic: orders } }
  - { action: CreateTopic, choice: { broker: 2, topic: orders, startIndex: 0 } }
