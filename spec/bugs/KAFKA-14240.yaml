id: KAFKA-14240
system: kraft
says: >-
  A controller starts without the snapshot that its log needs, and can be elected although it cannot load the metadata.
choice:
  kraft.missingSnapshot: starts
rules: [kraft.missing-snapshot]
model: kraft
config:
  kraft: { grain: voters, spareControllers: 0 }
  kafka:
    brokers: 1
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, control, elections, checkpoints]
  budgets:
    controllerCrashes: 1
    electionTimeouts: 0
    controllerTailLosses: 0
    voterChanges: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
    snapshotsDeleted: 1
property: quorum-leaders-have-all-metadata
length: 4
affected: before 3.3.0
fixed: 3.3.0
fix: >-
  A controller checks at its start that a snapshot reaches the start of its log.
harm: outage
takes: A controller's snapshot is deleted
workaround: Keep files in the metadata folder
symptoms:
  - controller cannot load the metadata log, snapshot missing
story:
  - >-
    The leader crashes, and its snapshot is deleted.
  - >-
    It starts again. Votes depend only on the end of a log, so it is elected.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/raft/KafkaMetadataLog.scala
  lines: [654, 665]
sure: medium
because: >-
  The fix only says that a log must not start in this state. The election follows from the code of 3.2.0.
