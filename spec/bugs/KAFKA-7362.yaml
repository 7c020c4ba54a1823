id: KAFKA-7362
system: kafka
says: >-
  A broker that misses the request to delete a removed replica keeps it forever.
choice: {}
mended:
  kafka.strayReplicas: deleted
rules: [kafka.stray-replicas]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    reassignments: 1
    sessionExpiries: 0
    serverCrashes: 0
    cuts: 1
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: removed-replicas-stop
length: 2
affected: before 4.0.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `deleted` the controller names all replicas of a broker, which deletes the others.
harm: operations
takes: A reassignment while a broker is away
workaround: Delete the stray log manually
needs: [zookeeper]
symptoms:
  - orphan or stray partition directories fill the disk
story:
  - >-
    A partition is moved to another broker.
  - >-
    The old broker is isolated from ZooKeeper, and loses its session. So the request to delete its replica does not reach it.
  - >-
    The reassignment is complete, and no controller resends the request. The old broker keeps its replica, and its
    role. If the topic is deleted and recreated, that log blocks the new replica.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [1072, 1082]
sure: high
real:
  is: cannot be staged
  because: "Step 2: The model shows removed-replicas-stop, but replay's admin client cannot observe that in a settled cluster."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/KAFKA-7362.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
