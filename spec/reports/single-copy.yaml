model: kraft
about: A broker that comes back with an empty disk
report:
  source: https://github.com/confluentinc/cp-docker-images/issues/825
  happened: After a restart of ZooKeeper and Kafka all records are gone. Their containers had no volume.
  outcomes:
    - check: --goal a-lost-disk-costs-an-acknowledged-record
      verdict: reached
      means: The only replica was on that disk.
    - check: --goal a-lost-disk-costs-an-acknowledged-record --set kafka.topics.orders.replicationFactor=2
      verdict: unreached
      means: With a second replica the broker replicates everything back from the new leader.
config:
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    produceRequests: 1
    brokers: 2
    acks: ["all"]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, metadata, control, elections, fetches, checkpoints]
  budgets: { brokerCrashes: 1, records: 1, lostDisks: 1, controllerFailovers: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
