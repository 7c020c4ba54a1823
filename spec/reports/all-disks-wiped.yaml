# All disks are new. That is another cluster, without the topics and records of the old one.
property: cluster-heals
model: cluster
report:
  source: https://github.com/bitnami/bitnami-docker-kafka/issues/106
  happened: ZooKeeper was started again without its data. The workaround was to delete the data of Kafka too.
  outcomes:
    - verdict: violated
      means: A broker without data begins a new cluster in an empty ZooKeeper. So the cluster works again, but its topics and records are lost.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 1
    clients: 1
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { records: 1, serverCrashes: 1, serverDiskLosses: 1, brokerCrashes: 1, lostDisks: 1 }
steps:
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: CrashServer, choice: { server: 1 } }
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: RestartServerWithoutDisk, choice: { server: 1 } }
  - { action: RestartBrokerWithoutDisk, choice: { broker: 1 } }
