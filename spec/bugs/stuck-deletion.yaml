id: stuck-deletion
number: CANDIDATE-31
system: kafka
says: >-
  After a topic was deleted during a reassignment, the deletion of the next topic of that name never starts.
choice: {}
mended:
  kafka.deletionInReassignment: proceeds
rules: [kafka.deletion-in-reassignment]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 0
    strayReplicas: deleted
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, checkpoints]
  budgets:
    reassignments: 1
    brokerCrashes: 1
    topicsDeleted: 2
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 1
    configsAltered: 0
    preferredElections: 0
property: deletions-complete
length: 8
affected: before 4.0.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `proceeds` the controller gives up the reassignment, and deletes the topic.
story:
  - >-
    The leader of a partition fails, and the partition is moved to another broker.
  - >-
    The topic is deleted. The deletion waits for the reassignment, until the old leader returns. The controller then removes
    the topic, but still counts its partition as being reassigned.
  - >-
    A topic of the same name is created and deleted. This deletion waits for a reassignment that does not exist.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/ControllerContext.scala
  lines: [319, 336]
sure: medium
because: >-
  The model predicts it from the code. Nobody has shown it on a running cluster.
