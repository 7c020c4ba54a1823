model: kraft
about: A quorum of controllers that grows by more than one
report:
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/6862
  happened: A cluster got more controllers, and the old ones refused to start with the new voter list.
  outcomes:
    - check: --property majorities-of-voters-overlap --set kraft.voterChange=atOnce
      verdict: violated
      means: With two changes at once, a majority of the old voters and one of the new ones need not have a controller in common, and each could elect a leader.
    - check: --property majorities-of-voters-overlap
      verdict: holds
      means: So voters join one by one, which Kafka supports since 3.9.
config:
  kraft: { grain: voters, controllers: 1, spareControllers: 2 }
  kafka: { autoLeaderRebalance: false, producer: givesUp, acks: [all, "1", "0"], produceRequests: 1, brokers: 1, clients: 0, topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } } }
  start: settled
  inFlight: dropped
  prompt: [clients, metadata, control, elections, fetches, checkpoints]
  budgets: { voterChanges: 2, controllerCrashes: 0, controllerTailLosses: 0, electionTimeouts: 0, brokerCrashes: 0, records: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
