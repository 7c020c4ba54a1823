model: kraft
about: A partition whose only ISR member is gone, with unclean.leader.election.enable=true
report:
  source: https://github.com/apache/kafka/pull/16284 (KAFKA-12670)
  happened: With KRaft, unclean.leader.election.enable=true has no effect.
  outcomes:
    - check: --set kafka.profile=kafka-3.8
      verdict: violated
      means: Until Kafka 3.8, KRaft controllers ignore the setting. The partition stays without a leader until somebody elects one manually.
    - verdict: holds
      means: Since 3.9 another replica leads, and the records that it lacks are lost.
config:
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    produceRequests: 1
    brokers: 2
    acks: ["1"]
    consumer: idle
    uncleanElection: "on"
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, metadata, control, elections, checkpoints]
  budgets: { brokersRemoved: 1, slowFollowers: 1, controllerFailovers: 0, brokerCrashes: 0, records: 1, sessionExpiries: 0, cuts: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [partitions-are-led]
run: { engine: exhaustive }
