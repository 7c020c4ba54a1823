id: KAFKA-14808
system: kafka
says: >-
  A replaced reassignment removes the leader, and no new leader is elected although a replica is in sync.
choice: {}
mended:
  kafka.leaderlessReassignment: elects
rules: [kafka.leaderless-reassignment, kafka.reassignment-replacement]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 4
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    reassignments: 2
    brokersRemoved: 1
    preferredElections: 1
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
property: partitions-get-leaders
length: 5
affected: from 2.4.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `elects` the controller elects another leader at once. An administrator can request an
  unclean election, which chooses a replica in sync if there is one.
harm: outage
takes: A reassignment replaces another
workaround: Let one reassignment end first
needs: [zookeeper]
symptoms:
  - partition has no leader after a second reassignment
  - leader -1
story:
  - >-
    A partition is being moved. A new replica is in sync, but the reassignment waits for a broker that is down.
  - >-
    The new replica is the preferred one, and is elected.
  - >-
    An administrator moves the partition to another broker instead. The controller removes the leader, and waits for the next
    new replica, which has no leader to fetch from.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [830, 854]
sure: high
real: { is: reproduced, release: kafka-3.9.1, by: quorate replay KAFKA-14808 --real }
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/KAFKA-14808.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
