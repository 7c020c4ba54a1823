id: outdated-isr-member
number: CANDIDATE-34
system: kafka
says: >-
  At the end of a reassignment the leader commits a record without an old replica that is still in the ISR. That replica can be elected, and the record is lost.
choice: {}
mended:
  kafka.reassignmentEnd: oneWrite
rules: [kafka.reassignment-end, kafka.removed-isr-member]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 1
    acks: [all]
    consumer: idle
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: dropped
  prompt: [clients, control, fetches, checkpoints]
  budgets:
    reassignments: 1
    records: 1
    brokerCrashes: 0
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    slowFollowers: 0
    controllerMoves: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: in-sync-replicas-hold-acknowledged-records
length: 13
affected: before 4.0.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `oneWrite` the old replicas leave the ISR in the write that begins the new leader epoch.
harm: records
takes: The leader fails as a reassignment ends
needs: [zookeeper]
symptoms:
  - records lost after a reassignment
story:
  - >-
    A follower is moved to another broker. The controller gives the leader the target replicas, but the ISR in ZooKeeper still has the old follower.
  - >-
    The leader waits only for its replicas. So it acknowledges a record that the old replica lacks.
  - >-
    If the controller and the target replicas fail before the next write, another controller elects the old replica.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [795, 805]
sure: medium
because: >-
  The model predicts it from the code, where `Partition.maybeIncrementLeaderHW` looks only at the assigned replicas. The controller must fail between two writes, and all target replicas with it. It has not been reproduced on a running cluster.
real:
  is: cannot be staged
  because: "Step 13: in-sync-replicas-hold-acknowledged-records is violated only for a moment. The violation is gone once the cluster has
    settled. No combination of broker pauses was found that reproduces it."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/outdated-isr-member.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
