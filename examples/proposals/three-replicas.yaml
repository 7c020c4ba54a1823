model: kraft
about: One partition on three brokers, whose leader fails
otherBudgets: 0
config:
  start: settled
  prompt: [checkpoints, clients]
  kafka:
    brokers: 3
    acks: all
    producer: givesUp
    produceRequests: 1
    autoLeaderRebalance: false
    topics: { orders: { replicationFactor: 3, minInsyncReplicas: 2 } }
  budgets: { records: 1, sessionExpiries: 1 }
properties: [acknowledged-records-survive, partitions-come-back]
