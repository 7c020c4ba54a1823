id: vanished-registration
number: CANDIDATE-107
system: kafka
says: >-
  A broker stays unregistered if the znode of its last session expires while the broker registers again.
choice: {}
mended:
  kafka.vanishedRegistration: retried
rules: [kafka.vanished-registration]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 1
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, control, fetches, checkpoints]
  budgets:
    authenticationFailures: 1
    sessionExpiries: 0
    serverCrashes: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: cluster-heals
length: 1
affected: from 2.2.0
fixed: 4.0.0
matrix:
  - profiles: [kafka-0.10, kafka-0.11, kafka-1.1, kafka-2.0, kafka-2.1]
    because: >-
      There, the broker already fails to register because its old znode exists (KAFKA-7165).
fix: >-
  Kafka 4.0 has no ZooKeeper. With `retried` the broker creates its znode again, as releases before 2.2 do.
harm: outage
takes: The old session expires between two requests of a registration
workaround: Restart the broker
needs: [zookeeper]
symptoms:
  - NullPointerException in CheckedEphemeral.getAfterNodeExists
  - Error processing event RegisterBrokerAndReelect
story:
  - >-
    A broker opens a new session while ZooKeeper still has its old one. Its registration fails, because its znode exists.
  - >-
    The old session expires before the broker reads who owns the znode.
  - >-
    The broker uses the missing response, which throws. It runs on, and is not registered.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/zk/KafkaZkClient.scala
  lines: [2218, 2245]
sure: high
real:
  is: cannot be staged
  because: "Step 1: FailAuthentication broker 1, connection lost needs a hook inside a server."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/vanished-registration.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
