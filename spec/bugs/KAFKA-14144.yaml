id: KAFKA-14144
system: kafka
says: >-
  If the response to an ISR change is lost, the controller rejects every retry, because the leader does not know the new version.
choice:
  kafka.alterPartitionBehind: refused
rules: [kafka.alter-partition-behind, kafka.isr-change-response]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 1
    alterPartitionConflict: comparedAgain
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, fromController, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 1
    brokerCrashes: 0
    slowFollowers: 1
    controllerMoves: 0
    records: 1
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: cluster-heals
length: 3
affected: no release
fixed: 3.3.0
matrix:
  - profiles: [kafka-2.7]
    because: >-
      In 2.7, a leader that receives a new epoch forgets its pending request (KAFKA-12686), which violates the same property in the same number of steps.
  - profiles: [kafka-3.0]
    because: >-
      A controller that was replaced rejects an ISR change with UNKNOWN_SERVER_ERROR, and these leaders do not retry it (KAFKA-14010). That violates the same property.
fix: >-
  If the requested ISR is already stored, the request succeeds, whatever version the leader knows. The controller checks this before it compares versions.
story:
  - >-
    The leader appends a record, which its follower is slow to fetch.
  - >-
    The leader sends the controller a request to remove the follower from the ISR. The controller stores that, and the version of the state rises. But the controller loses its connection to ZooKeeper before it can respond.
  - >-
    The leader retries the request, and the response says that its version is wrong. So it waits for the controller to send a newer state. The controller has no reason to do that, and the follower never returns to the ISR.
source:
  repo: apache/kafka
  commit: 62c2880a584dee52af52d74d7f0ec44475528c72
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [2339, 2349]
sure: high
