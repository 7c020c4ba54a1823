id: deleted-topic-listed
number: CANDIDATE-40
system: kafka
says: >-
  A broker that has no session while a topic is deleted lists that topic for its clients until it restarts.
choice: {}
mended:
  kafka.missedDeletion: dropped
rules: [kafka.missed-deletion, kafka.update-metadata]
model: cluster
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets:
    sessionExpiries: 1
    topicsDeleted: 1
    records: 0
    topicsCreated: 0
    serverCrashes: 0
    brokerCrashes: 0
    cuts: 0
    slowFollowers: 0
    controllerMoves: 0
    configsAltered: 0
    preferredElections: 0
property: bootstrap-answers-agree
length: 2
affected: every release with ZooKeeper
fixed: not yet
fix: >-
  No fix is known. In the model the controller names all topics when it sends the live brokers, and a broker drops the others.
harm: stale
takes: A deletion while a broker has no session
workaround: Restart that broker
needs: [zookeeper]
symptoms:
  - deleted topic is still listed
  - ghost topic
  - UNKNOWN_TOPIC_OR_PARTITION
story:
  - >-
    The session of broker 2 expires. It has no replica of the topic, so the deletion does not wait for it.
  - >-
    An administrator deletes the topic. The controller notifies only the live brokers.
  - >-
    Broker 2 registers again, and gets the partitions that exist. It adds them to those that it knows, so the deleted topic stays.
source:
  repo: apache/kafka
  commit: 1eb7644349cb07139d6a3c1ad1986979647cac99
  path: core/src/main/scala/kafka/server/metadata/ZkMetadataCache.scala
  lines: [556, 595]
sure: medium
because: >-
  The code removes a partition only if a request names it as deleted. Only a KRaft controller, during a migration, sends requests that replace all topics. It has not been reproduced on a running cluster.
real:
  is: cannot be staged
  because: "Step 2: The model shows bootstrap-answers-agree, but replay's admin client cannot observe that in a settled cluster."
classes:
  is: reproduced
  release: kafka-3.9.1
  by: npm run compare -- traces/bugs/deleted-topic-listed.yaml
  onlyIf: the brokers act as in the model, since only the controller is Kafka's own
