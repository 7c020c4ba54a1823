id: unknown-partition
number: CANDIDATE-87
system: kafka
says: >-
  A deposed controller rejects the ISR change of a partition that its successor has created, and the leader never retries.
choice: {}
mended:
  kafka.alterPartitionUnknown: epochChecked
rules: [kafka.alter-partition-unknown, kafka.isr-change-response]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 0
    alterPartitionConflict: comparedAgain
    repeatedCreation: recognised
    topics:
      orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1, exists: false }
  start: settled
  inFlight: kept
  prompt: [zookeeper, control, checkpoints]
  budgets:
    cuts: 1
    controllerMoves: 0
    topicsCreated: 1
    slowFollowers: 1
    records: 0
    serverCrashes: 0
    brokerCrashes: 0
    sessionExpiries: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: replicas-catch-up
length: 4
affected: from 2.7.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `epochChecked` the controller checks its epoch in ZooKeeper before it rejects the request.
harm: redundancy
takes: A new partition while a deposed controller is still active
workaround: Restart the partition's leader
needs: [zookeeper]
symptoms:
  - UNKNOWN_TOPIC_ID
  - Failed to alter partition
  - ISR stuck, under-replicated partition
story:
  - >-
    The controller hears nothing from ZooKeeper, so it misses the election of another controller, which creates a partition.
  - >-
    The partition's leader is still connected to the old controller, and sends it an ISR change.
  - >-
    The old controller does not know the topic, and rejects the change. The leader waits for a new state, which the
    new controller has no reason to send.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [2355, 2449]
sure: medium
because: >-
  The model predicts it from the code. The fix of KAFKA-14154 covers only partitions that the old controller knows.
  Nobody has shown it on a running cluster.
real:
  is: cannot be staged
  because: "Step 4: ShrinkIsrOfSlowFollower leader 2, follower 3, partition orders-0 needs exact timing. If the cluster settles before that
    step, replicas-catch-up is not violated. No combination of broker pauses was found that reproduces it."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/unknown-partition.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
