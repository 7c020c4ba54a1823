model: kraft
about: Five KRaft controllers and one broker, with crashes, network partitions and early elections

otherBudgets: 0
config:
  kraft: { grain: raft, controllers: 5 }
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    brokers: 1
    clients: 0
    topics:
      orders: { replicationFactor: 1, minInsyncReplicas: 1 }
  start: settled
  budgets: { controllerCrashes: 2, electionTimeouts: 2, cuts: 2, topicsDeleted: 1 }
properties: [committed-metadata-stays, controllers-agree-on-leaders, metadata-logs-match, metadata-spreads]

run: { runs: 300, seed: 1 }
