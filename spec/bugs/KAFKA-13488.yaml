id: KAFKA-13488
system: kafka
says: >-
  A client that has seen its topic deleted ignores a new topic of the same name forever.
choice:
  kafka.lastSeenEpoch: always
rules: [kafka.last-seen-epoch, kafka.metadata-epoch]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 1
    acks: [all]
    consumer: idle
    topics:
      orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
  start: restarted
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints, fetches]
  budgets:
    cuts: 0
    serverCrashes: 0
    brokerCrashes: 0
    sessionExpiries: 0
    slowFollowers: 0
    records: 2
    topicsCreated: 1
    topicsDeleted: 1
    controllerMoves: 0
    configsAltered: 0
    preferredElections: 1
property: clients-recover
length: 7
affected: 3.0.0
fixed: 3.0.1 and 3.1.0 # b2a9dfd5a0b, 0a51be27dd
matrix:
  - profiles: [kafka-2.4, kafka-2.7]
    because: >-
      KAFKA-12257 violates the same property there. Topics have no ids, so clients can compare only leader epochs.
fix: >-
  If metadata has a topic id and the client knows none for the topic, the client accepts the metadata, whatever the leader epoch is.
harm: client
takes: A topic is deleted and recreated
workaround: Restart the client
symptoms:
  - producer does not recover after a topic is recreated
  - "TimeoutException: Topic not present in metadata"
  - Got metadata for an older epoch
story:
  - >-
    The leader of a partition changes, and a client learns of leader epoch 1.
  - >-
    The topic is deleted. New metadata does not mention it, so the client forgets its id, but not its last leader epoch.
  - >-
    A topic of the same name is created, and its leader epochs begin at 0. The client ignores its metadata until somebody restarts the client.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: clients/src/main/java/org/apache/kafka/clients/Metadata.java
  lines: [557, 603]
sure: high
