id: unfinished-reassignment
number: CANDIDATE-45
system: kafka
says: >-
  A reassignment away from a dead broker stays open after an unclean election has made its target the leader.
choice: {}
mended:
  kafka.endAtElection: noticed
rules: [kafka.end-at-election]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    reassignments: 1
    brokersRemoved: 1
    uncleanElections: 1
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: reassignments-complete
length: 4
affected: from 2.7.0
fixed: 4.0.0
fix: >-
  Kafka 4.0 has no ZooKeeper. With `noticed` the controller checks the reassignment after an election too. An administrator
  can retry the request.
harm: operations
takes: An unclean election during a reassignment
workaround: Move the controller
needs: [zookeeper]
symptoms:
  - reassignment stuck
story:
  - >-
    The only replica of a partition is gone permanently, and an administrator moves the partition to another broker.
  - >-
    An unclean election makes that broker the leader and the whole ISR.
  - >-
    The controller checks a reassignment when the leader changes the ISR, and this leader has no reason to.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/KafkaController.scala
  lines: [2304, 2315]
sure: high
real: { is: reproduced, release: kafka-3.9.1, by: quorate replay unfinished-reassignment --real }
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/unfinished-reassignment.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
