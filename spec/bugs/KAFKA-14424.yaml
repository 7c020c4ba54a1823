id: KAFKA-14424
system: kafka
says: >-
  A cancelled or replaced reassignment deletes the only in-sync replicas, so the partition stays without a leader.
choice: {}
mended:
  kafka.cancellation: keepsIsr
rules: [kafka.cancellation]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    reassignments: 2
    brokerCrashes: 0
    brokersRemoved: 2
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: isr-within-replicas
length: 6
affected: from 2.4.0
fixed: 4.0.0
matrix:
  - profiles: [kafka-0.10]
    because: >-
      There, the last member leaves the ISR too (KAFKA-5083), which violates the same property.
fix: >-
  Kafka 4.0 has no ZooKeeper. With `keepsIsr` the controller rejects such a request.
harm: records
takes: A cancelled move, with the old replicas down
workaround: Cancel only with old replicas in sync
needs: [zookeeper]
symptoms:
  - partition offline after cancelling a reassignment
  - leader none
story:
  - >-
    A partition is being moved. A new replica is in sync, but the reassignment waits for a broker that is down.
  - >-
    The other old replica fails too, so the new replica is the whole ISR.
  - >-
    An administrator cancels or replaces the reassignment. The controller deletes the new replica. The old ones return,
    but none of them is in the ISR.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [1853, 1881]
sure: high
real: { is: reproduced, release: kafka-3.9.1, by: quorate replay KAFKA-14424 --real }
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/KAFKA-14424.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
