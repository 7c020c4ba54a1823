model: cluster
about: A producer has two requests in flight for one partition when the leader changes
report:
  source: https://kafka.apache.org/documentation/#producerconfigs_max.in.flight.requests.per.connection
  happened: With several requests in flight and no idempotence, a retry changes the order of records.
  outcomes:
    - verdict: violated
      means: The old leader rejects the records, and the second one reaches the new leader first.
    - check: --set kafka.produceRequests=1
      verdict: holds
      means: The second record waits until the first is acknowledged.
    - check: --set kafka.producer=idempotent
      verdict: holds
      means: The producer repeats its records in the order of their sequence numbers.
config:
  zookeeper: { servers: 1 }
  kafka:
    autoLeaderRebalance: false
    brokers: 2
    producer: retries
    produceRequests: 2
    pipelining: true
    acks: [all]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: restarted
  inFlight: dropped
  prompt: [zookeeper, control, fetches, checkpoints]
  budgets: { records: 2, preferredElections: 1, brokerCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, serverCrashes: 0, controllerMoves: 0 }
properties: [records-keep-their-order]
run: { engine: exhaustive }
