model: kraft
about: A broker whose heartbeats come too late
report:
  source: https://github.com/apache/kafka/pull/20331 (KAFKA-19586)
  happened: During a rolling restart a broker was frozen for a while, and the controller fenced it although it ran.
  outcomes:
    - check: --goal a-running-broker-is-fenced
      verdict: reached
      means: The controller cannot tell a slow broker from a dead one. Others lead its partitions, while it still believes that it does.
    - check: --property acknowledged-records-survive
      verdict: holds
      means: That loses no record with acks=all, because the new leader has them all.
    - check: --goal a-running-broker-is-fenced --set budgets.sessionExpiries=0
      verdict: unreached
      means: A broker whose heartbeats are in time is not fenced.
config:
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    produceRequests: 1
    brokers: 2
    acks: ["all"]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, fetches, checkpoints]
  budgets: { sessionExpiries: 1, records: 1, controllerFailovers: 0, brokerCrashes: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
