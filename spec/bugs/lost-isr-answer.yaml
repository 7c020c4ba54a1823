id: lost-isr-answer
number: CANDIDATE-20
system: kafka
says: >-
  A controller that misses the response to its ISR write treats that write as another process's, so the leader never
  learns its ISR.
also: [confluentinc/librdkafka#4340]
choice: {}
mended:
  kafka.alterPartitionConflict: comparedAgain
rules: [kafka.alter-partition-conflict]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 1
    acks: [all]
    consumer: idle
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: dropped
  prompt: [clients, control, checkpoints]
  budgets:
    cuts: 1
    slowFollowers: 1
    records: 1
    serverCrashes: 0
    brokerCrashes: 0
    sessionExpiries: 0
    topicsCreated: 0
    topicsDeleted: 0
    controllerMoves: 0
    configsAltered: 0
    preferredElections: 0
property: leaders-know-their-isr
length: 3
affected: from 2.7.0
fixed: 4.0.0
matrix:
  - profiles: [kafka-1.1, kafka-2.0, kafka-2.1, kafka-2.4]
    because: >-
      These leaders write the ISR themselves, and forget a write if their session ends before its response. That leaves them with an old ISR too. With `kafka.isrWriteInNewSession=repeated` they do not.
fix: >-
  Kafka 4.0 has no ZooKeeper. With `comparedAgain` the controller reads the state that is stored, and responds with it.
harm: redundancy
takes: The controller loses a ZooKeeper response
workaround: Move the controller
needs: [zookeeper]
symptoms:
  - INVALID_UPDATE_VERSION
  - Failed to alter partition
  - ISR stuck, under-replicated partition
story:
  - >-
    A follower is slow. The leader asks the controller to take it out of the ISR.
  - >-
    The controller writes the new ISR to ZooKeeper, and loses the connection before the response.
  - >-
    It reconnects and repeats the write. The node has a new version by now, so ZooKeeper rejects the write.
  - >-
    The controller returns INVALID_UPDATE_VERSION. The leader waits for a new leader epoch, and nobody has a reason to
    raise it.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [2453, 2474]
sure: medium
because: >-
  The model predicts it from the code. The report shows the symptom. After a minute without ZooKeeper, some leaders had
  a wrong epoch until their broker was restarted. Nobody has shown the lost response on a running cluster.
real:
  is: cannot be staged
  because: "Step 3: The model shows leaders-know-their-isr, but replay's admin client cannot observe that in a settled cluster."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/lost-isr-answer.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
