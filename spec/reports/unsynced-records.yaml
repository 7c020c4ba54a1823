model: kraft
about: A leader that restarts without the end of its log
report:
  source: https://redpanda.com/blog/why-fsync-is-needed-for-data-safety-in-kafka-or-non-byzantine-protocols
  happened: A single broker loses what it has not flushed to disk, and a record that was acknowledged with acks=all is gone from the whole cluster.
  outcomes:
    - check: --goal a-lost-disk-costs-an-acknowledged-record --set kafka.profile=kafka-3.4
      verdict: reached
      steps: 4
      means: The broker is back before it is fenced. It keeps leading in the same epoch, and the others follow its shorter log.
    - check: --goal a-lost-disk-costs-an-acknowledged-record
      verdict: unreached
      means: Since Kafka 4.0 a broker that was killed leaves the ISR, and a replica with all records leads.
config:
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    produceRequests: 1
    brokers: 2
    acks: ["all"]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2 } }
  start: settled
  inFlight: dropped
  prompt: [clients, metadata, control, elections, fetches, checkpoints]
  budgets: { brokerCrashes: 1, records: 1, lostTails: 1, lateFencings: 1, controllerFailovers: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
