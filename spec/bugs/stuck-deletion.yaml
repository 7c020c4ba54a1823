id: stuck-deletion
number: CANDIDATE-31
system: kafka
says: >-
  A topic that is deleted during a reassignment stays forever if its leader and the controller fail.
choice: {}
mended:
  kafka.deletionInReassignment: proceeds
rules: [kafka.deletion-in-reassignment]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 0
    strayReplicas: deleted
    reassignmentInDeletion: skipped
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    reassignments: 1
    brokerCrashes: 0
    topicsDeleted: 1
    serverCrashes: 0
    sessionExpiries: 1
    brokersRemoved: 1
    cuts: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    configsAltered: 0
    preferredElections: 0
property: deletions-complete
length: 4
runs: 200
affected: before 4.0.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `proceeds` the controller gives up the reassignment, and deletes the topic.
harm: operations
takes: A deletion during a reassignment
workaround: Let the reassignment end first
needs: [zookeeper]
symptoms:
  - topic stuck marked for deletion
story:
  - >-
    The leader of a partition loses its session, and the partition is moved to another broker.
  - >-
    The topic is deleted. The controller fails before it sees the old leader return.
  - >-
    The next controller finds all brokers alive, and makes the deletion wait for the reassignment. But a topic that is being
    deleted gets no leader, so the new replica never catches up.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/PartitionStateMachine.scala
  lines: [70, 76]
sure: high
real: { is: reproduced, release: kafka-3.9.1, by: quorate replay stuck-deletion --real }
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/stuck-deletion.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
