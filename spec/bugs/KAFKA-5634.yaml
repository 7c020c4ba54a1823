id: KAFKA-5634
system: kafka
says: >-
  Retention deletes records above the high watermark, which followers may still lack. In 0.11.0.0, followers also fail when they receive that start offset of the leader's log.
choice:
  kafka.retention: belowLogEnd
rules: [kafka.retention]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 1
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    controllerMoves: 0
    records: 1
    retentions: 1
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
property: cluster-heals
length: 3
affected: before 0.11.0.1
fixed: 0.11.0.1
fix: >-
  The log knows the high watermark, and deletes no segment that reaches beyond it.
harm: redundancy
takes: Retention passes the high watermark
workaround: Raise the retention
symptoms:
  - replica fetcher crashes with OffsetOutOfRangeException
  - Cannot increment the log start offset since it is larger than the high watermark
story:
  - >-
    A record is produced, and the follower fetches it.
  - >-
    The follower's next fetch would move the high watermark. Before it arrives, retention deletes the record at the leader. So the leader's log starts above its high watermark.
  - >-
    The next response gives the follower a high watermark and a log start offset above it. A log does not let its start pass its high watermark, so the follower fails and stops fetching.
source:
  repo: apache/kafka
  commit: 6bd7302645a6167299de6de4e5a19749502db25c
  path: core/src/main/scala/kafka/log/Log.scala
  lines: [1121, 1155]
sure: high
because: >-
  In Kafka, the fetcher thread died, and with it the fetching of all its partitions. That is a bug of its own (KAFKA-8346). Here only this partition stops.
