id: leftover-hold
number: CANDIDATE-106
system: kafka
says: >-
  A broker failure during the deletion of a topic keeps the controller from deleting the next topic of that name.
choice: {}
mended:
  kafka.deletionHold: dropped
rules: [kafka.deletion-hold]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 2 }
  start: restarted
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 2
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 1
    topicsDeleted: 2
    configsAltered: 0
    preferredElections: 0
property: deletions-complete
length: 6
affected: before 4.0.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `dropped` the controller forgets the hold together with the topic.
harm: operations
takes: A broker fails during a deletion, and the name is used again
workaround: Restart one of the topic's brokers, or the controller
needs: [zookeeper]
symptoms:
  - topic stuck marked for deletion
story:
  - >-
    A topic is deleted while one of its brokers is down. The other broker deletes its replica, and then fails.
  - >-
    The first broker returns. The controller holds the deletion because of the dead broker, but completes it, since all replicas are deleted.
  - >-
    The hold outlives the topic. So the deletion of the next topic of that name never starts, although all its brokers are alive.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/ControllerContext.scala
  lines: [320, 337]
sure: high
real: { is: reproduced, release: kafka-3.9.1, by: quorate replay leftover-hold --real }
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/leftover-hold.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
