id: reused-epoch
number: CANDIDATE-85
system: kafka
says: >-
  A leader that loses records during a controller failover leads again in the same epoch, and acknowledges new records that its followers never fetch.
choice: {}
mended:
  kafka.leaderAfterLoss: bounced
rules: [kafka.leader-after-loss, kafka.controller-failover]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 1
    acks: [all]
    consumer: idle
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 1
    lostDisks: 1
    slowFollowers: 0
    controllerMoves: 0
    records: 2
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: acknowledgements-need-min-insync-replicas
length: 11
affected: before 4.0.0
fixed: 4.0.0
fix: >-
  No release with ZooKeeper has a fix. In the model, a broker reports a possible loss when it registers, and a new controller treats such a leader as restarted.
harm: records
takes: A leader loses data during a controller failover
workaround: Restart a broker only after it has lost leadership
needs: [zookeeper, followers]
symptoms:
  - in-sync replicas have different records at the same offset
story:
  - >-
    A follower replicates a record. The leader, which is also the controller, crashes and restarts with an empty disk.
  - >-
    It registers before the next controller reads the list of brokers. That controller sees a live leader, and keeps the leader epoch.
  - >-
    The leader appends another record at the same offset. The follower's next fetch has the expected epoch and offset, so the leader acknowledges a record that only it has.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/controller/PartitionStateMachine.scala
  lines: [85, 100]
sure: medium
because: >-
  Read in the source: a new controller checks only whether the leader is registered. It was not tried on real servers. KAFKA-18106 is the same bug in KRaft.
real:
  is: cannot be staged
  because: "Step 11: The model shows acknowledgements-need-min-insync-replicas, but replay's admin client cannot observe that in a settled cluster."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/reused-epoch.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
