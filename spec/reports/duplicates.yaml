model: cluster
about: A producer that sends a record again after the leader has crashed
report:
  source: https://github.com/IBM/sarama/issues/1965
  happened: While brokers were restarted one after another, more records arrived than had been produced.
  outcomes:
    - check: --property idempotent-records-appear-once
      verdict: violated
      steps: 8
      means: The record was stored and replicated, but its acknowledgement was lost. The producer sends it again, and the new leader appends it again.
    - check: --property idempotent-records-appear-once --set kafka.producer=idempotent
      verdict: holds
      means: With sequence numbers the new leader knows that it has the record.
config:
  zookeeper: { servers: 1 }
  kafka:
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    producer: retries
    acks: ["all"]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 1, records: 1, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
