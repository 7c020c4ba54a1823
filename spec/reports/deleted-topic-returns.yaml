model: cluster
about: A topic that is deleted while a client still requests it
report:
  source: https://github.com/danielqsj/kafka_exporter/issues/45 (KAFKA-5789)
  happened: A deleted topic is there again, and empty. A monitoring tool had requested its metadata.
  outcomes:
    - check: --goal a-deleted-topic-returns
      verdict: reached
      steps: 2
      means: By default, brokers create a topic that a client requests.
    - check: --set kafka.autoCreateTopics=off
      verdict: holds
      means: With auto.create.topics.enable=false a deleted topic stays away, so there is nothing to report.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { topicsDeleted: 1, missingTopicsCreated: 1, topicsCreated: 0, brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, configsAltered: 0, preferredElections: 0 }
properties: [deleted-topics-stay-deleted, cluster-heals]
run: { engine: exhaustive }
