id: leaderless-partition
number: CANDIDATE-13
system: kafka
says: >-
  A controller that loses ZooKeeper's response while it creates a partition's state treats its own node as an error, and the partition gets no leader.
also: [confluentinc/ksql#9643, confluentinc/ksql#9613]
choice: {}
mended:
  kafka.repeatedCreation: recognised
rules: [kafka.repeated-creation]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 1
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: false }
  start: settled
  inFlight: dropped
  prompt: [clients, control, checkpoints]
  budgets:
    cuts: 1
    topicsCreated: 1
    serverCrashes: 0
    brokerCrashes: 0
    sessionExpiries: 0
    slowFollowers: 0
    records: 0
    topicsDeleted: 0
    controllerMoves: 0
    configsAltered: 0
    preferredElections: 0
property: partitions-come-back
length: 7
affected: before 4.0.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `recognised` the controller reads the state that exists, and continues with it.
harm: outage
takes: A lost response as a topic is created
workaround: Move the controller
needs: [zookeeper]
symptoms:
  - new topic has leader none
  - Failed to change state from NewPartition to OnlinePartition, NodeExists
  - LEADER_NOT_AVAILABLE
story:
  - >-
    A topic is created. The controller writes the state of its partition to ZooKeeper, and loses the connection before the response arrives.
  - >-
    It reconnects and retries the request. The node already exists, so the response is an error.
  - >-
    The controller logs a failure, and sends no broker any information about the partition. That lasts until another controller is elected.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/PartitionStateMachine.scala
  lines: [293, 318]
sure: medium
because: >-
  The two reports show this failure and these lines of the log, but no cause. The model predicts it from the code. Nobody has shown the lost response on a running cluster.
real:
  is: cannot be staged
  because: "Step 7: partitions-come-back is violated only if the messages after the last step arrive in a certain order. No combination of
    broker pauses was found that reproduces it."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/leaderless-partition.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
