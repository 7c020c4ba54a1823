id: undone-reassignment
number: CANDIDATE-25
system: kafka
says: >-
  Adding partitions during a reassignment writes the old assignment back, which undoes the move and leaves a stray replica.
choice: {}
mended:
  kafka.expansionWrite: conditional
rules: [kafka.topic-expansion, kafka.reassignment]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 0
    topics:
      orders: { partitions: 1, expandsTo: 2, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: dropped
  prompt: [control, fetches, checkpoints]
  budgets:
    cuts: 0
    topicsExpanded: 1
    reassignments: 1
    controllerMoves: 1
    serverCrashes: 0
    brokerCrashes: 0
    sessionExpiries: 0
    slowFollowers: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: cluster-heals
length: 3
affected: every release with ZooKeeper
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. In the model the write succeeds only if nobody has changed the node since it was read, and the controller epoch is the same.
harm: operations
takes: Partitions are added during a reassignment
workaround: Let the reassignment end first
needs: [zookeeper]
symptoms:
  - reassignment is reverted
story:
  - >-
    An administrator adds a partition. The controller's broker reads the assignment of the topic.
  - >-
    Another administrator moves the only replica from broker 1 to broker 2, and the controller stores that.
  - >-
    Only now the broker writes back what it has read, with the new partition. ZooKeeper names broker 1 alone again.
  - >-
    The next controller knows of no reassignment. Broker 2 joins the ISR all the same, and keeps its replica.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/server/ZkAdminManager.scala
  lines: [319, 368]
sure: medium
because: >-
  The code reads the assignment in one thread and writes the whole of it later, without a version, while the controller works in another. The write includes the topic id, so it can also give a recreated topic the id of the deleted one. It has not been reproduced on a running cluster.
real:
  is: cannot be staged
  because: "Step 1: DeleteControllerNode is not an event that replay can cause on real servers."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/undone-reassignment.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
