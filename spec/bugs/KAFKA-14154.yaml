id: KAFKA-14154
system: kafka
says: >-
  A deposed controller rejects the ISR change of a newer leader, which then waits forever for a newer state.
choice:
  kafka.alterPartitionAhead: authoritative
rules: [kafka.alter-partition-ahead, kafka.isr-change-response]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 3
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 0 }
  start: restarted
  inFlight: kept
  prompt: [zookeeper, control, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 1
    brokerCrashes: 0
    slowFollowers: 1
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: cluster-heals
length: 3
affected: no release
fixed: 3.3.0
matrix:
  - profiles: [kafka-2.7, kafka-3.0]
    because: >-
      A controller that was replaced rejects an ISR change with UNKNOWN_SERVER_ERROR, and these leaders do not retry it (KAFKA-14010). That violates the same property.
fix: >-
  If the leader has a later epoch than the controller's own state, the controller responds that it is not the controller. So the leader contacts another one.
story:
  - >-
    One broker is both controller and leader. It loses its session, and does not know this. Another controller is elected, and makes another broker the leader, in the next epoch.
  - >-
    The new leader is still connected to the old controller, and sends it an ISR change. The response says that the leader's epoch is outdated. So the leader waits for the controller to send a newer state, which the controller has no reason to do.
  - >-
    The old controller returns as a follower and catches up. But the leader still has a pending change, and never adds it to the ISR.
source:
  repo: apache/kafka
  commit: 520f72995ddc5c687e364b83c7ace45f14fdd701
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [2339, 2345]
sure: high
