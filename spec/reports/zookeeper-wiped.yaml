model: cluster
about: One ZooKeeper server and one broker, which lose their disks
report:
  source: https://github.com/bitnami/bitnami-docker-kafka/issues/106
  happened: ZooKeeper was started again without its data, under a Kafka cluster that kept its own. After the reboot of the brokers and ZooKeeper, all topics seem deleted.
  outcomes:
    - verdict: violated
      steps: 2
      means: A broker that still has its data does not join the new cluster.
    - check: --goal lost-metadata-costs-an-acknowledged-record --set kafka.clients=1 --set budgets.records=1
      verdict: reached
      means: Its records are still on its disk, but nobody serves them.
    - check: --property deleted-topics-stay-deleted --set kafka.clients=1 --set budgets.records=1 --set budgets.topicsCreated=1 --set kafka.profile=kafka-2.1
      verdict: violated
      steps: 8
      means: Before 2.4 it joined, and used its old logs for new topics of the same name.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 1
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { serverCrashes: 1, serverDiskLosses: 1, brokerCrashes: 1, records: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [cluster-heals]
failOn: [serverDiskLosses]
run: { engine: exhaustive }
