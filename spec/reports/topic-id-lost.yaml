model: cluster
about: An old tool adds a partition, and later the broker that is both controller and leader fails
report:
  source: https://github.com/yahoo/CMAK/issues/900 (KAFKA-14190)
  happened: CMAK adds a partition to a topic of Kafka 2.8. Once the controller has changed, brokers reject the topic, because its id does not match.
  outcomes:
    - verdict: violated
      steps: 2
      means: The next controller generates another topic id, and no replica becomes the leader.
    - check: --set kafka.topicExpansion=asked
      verdict: holds
      means: Partitions that are added by a request to the brokers keep the id.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    acks: [all]
    consumer: idle
    topicExpansion: writtenWithoutId
    topics: { orders: { partitions: 1, expandsTo: 2, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { topicsExpanded: 1, brokerCrashes: 1, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [writes-go-on]
failOn: [KAFKA-7362]
run: { engine: exhaustive }
