id: KAFKA-9478
system: kafka
says: >-
  A request that a tool adds to /admin/reassign_partitions is never started, and keeps the node from being deleted.
also: [cruise-control-for-kafka/cruise-control#1167]
choice: {}
mended:
  kafka.addedReassignment: started
rules: [kafka.reassignment-node]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 0
    reassignsThroughZooKeeper: true
    topics:
      orders: { partitions: 2, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, checkpoints]
  budgets:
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
    preferredElections: 0
    reassignments: 2
property: controllers-know-reassignments
length: 2
affected: from 2.4.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. Before that, tools can use the API. With `started` the controller starts such a request, as
  it did before 1.1. From 1.1 to 2.3 it removed the request, but only when another reassignment ended.
harm: operations
takes: A tool adds to a running reassignment
workaround: Use the admin API, or move the controller
needs: [zookeeper]
symptoms:
  - /admin/reassign_partitions is never deleted
  - reassignment stuck
  - Cruise Control execution does not finish
story:
  - >-
    A tool creates the node with one request, and the controller starts it.
  - >-
    The tool adds a second request. The controller ignores changes of the data.
  - >-
    The first reassignment ends, and the controller writes the node back with the second request. Only the next controller
    starts it.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [1817, 1841]
sure: high
real:
  is: cannot be staged
  because: "Step 1: WriteReassignment partition orders-0, from 2, to 1 is not an event that replay can cause on real servers."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/KAFKA-9478.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
