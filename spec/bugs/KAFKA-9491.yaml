id: KAFKA-9491
system: kafka
says: >-
  A follower that restarts its log at its leader's start offset keeps a lower high watermark, so its own followers fail when it becomes the leader.
choice:
  kafka.highWatermarkBelowLogStart: kept
rules: [kafka.full-truncation, kafka.retention]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 1
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
  start: restarted
  inFlight: kept
  prompt: [clients, zookeeper, control, checkpoints]
  budgets:
    serverCrashes: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 1
    controllerMoves: 0
    records: 1
    retentions: 1
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 1
property: cluster-heals
length: 9
affected: 0.11.0.0 to 2.4.0
fixed: 2.4.1 and 2.5.0
matrix:
  - profiles: [kafka-0.10]
    because: KAFKA-5634 violates the same property there, in the same scenario.
fix: >-
  Whenever the start of a log moves, the high watermark is raised to at least that offset.
harm: redundancy
takes: A new replica leads soon after retention
workaround: Restart the follower
symptoms:
  - OffsetOutOfRangeException in the replica fetcher
  - Cannot increment the log start offset since it is larger than the high watermark
story:
  - >-
    A follower is slow and leaves the ISR. A record is produced and committed without it, and retention deletes the record.
  - >-
    The follower fetches the record, but its offset is out of range. So it deletes its log, and continues at the start of the leader's log. This is above the follower's high watermark.
  - >-
    The follower has caught up and joins the ISR. It becomes the leader before it receives the old leader's high watermark.
  - >-
    It sends its own follower a high watermark, and a log start offset above it. That follower fails.
source:
  repo: apache/kafka
  commit: b029902b129333f0bafa2d0776cc827004e2532b
  path: core/src/main/scala/kafka/log/Log.scala
  lines: [738, 748]
sure: high
