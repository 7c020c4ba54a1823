id: KAFKA-1187
system: kafka
says: >-
  When a connection breaks, the controller does not send the lost request again, so the broker never learns the new state of its partitions.
choice:
  kafka.controlRetry: never
rules: [kafka.control-channel]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 0
    alterPartitionConflict: comparedAgain
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
  start: restarted
  inFlight: dropped
  prompt: [clients, zookeeper, fetches, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 1
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 1
property: cluster-heals
length: 2
affected: 0.8.0
fixed: 0.8.1
matrix:
  - profiles: [kafka-2.7]
    because: >-
      In 2.7.0, a leader that receives LeaderAndIsr forgets its pending request to the controller. It then mistakes the response for that to its next request (KAFKA-12686). No request from the controller needs to be lost for this.
  - profiles: [kafka-3.0]
    because: >-
      A controller that was replaced rejects an ISR change with UNKNOWN_SERVER_ERROR, and these leaders do not retry it (KAFKA-14010). That violates the same property.
fix: >-
  The controller reconnects and resends the request, until the broker responds or is gone.
harm: outage
takes: A lost connection to the controller
workaround: Move the controller
needs: [zookeeper]
symptoms:
  - broker misses a LeaderAndIsr request
story:
  - >-
    The controller elects a leader, and sends the replicas their new state.
  - >-
    Its connection to one of them breaks, and the request is lost.
  - >-
    The connection is restored, but the request is not sent again. The broker neither leads nor follows as it should.
source:
  repo: apache/kafka
  commit: 3f88be6318670864b372deccb2af705e8c84382a
  path: core/src/main/scala/kafka/controller/ControllerChannelManager.scala
  lines: [126, 144]
sure: high
