id: recreated-replica
number: CANDIDATE-49
system: kafka
says: >-
  A deletion during a reassignment leaves a log behind, and that broker rejects the next topic of the same name.
choice: {}
mended:
  kafka.reassignmentInDeletion: skipped
rules: [kafka.reassignment-in-deletion, kafka.topic-id-check]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 0
    strayReplicas: deleted
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    reassignments: 1
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 1
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 1
    topicsDeleted: 1
    configsAltered: 0
    preferredElections: 0
property: replicas-catch-up
length: 7
affected: from 2.8.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `skipped` the controller resumes no reassignment of a topic that it is deleting.
harm: redundancy
takes: A topic is deleted during a reassignment
workaround: Delete the old log manually
needs: [zookeeper]
symptoms:
  - INCONSISTENT_TOPIC_ID after a topic is recreated
  - under-replicated partition
story:
  - >-
    A reassignment waits for a broker that is down, and the topic is deleted. The live brokers delete their replicas.
  - >-
    The broker returns, and the controller resumes the reassignment. The other brokers create their logs again, and keep them.
  - >-
    A topic of the same name is created. These brokers reject it, because their logs have the old topic id.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [590, 612]
sure: high
real: { is: reproduced, release: kafka-3.9.1, by: quorate replay recreated-replica --real }
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/recreated-replica.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
