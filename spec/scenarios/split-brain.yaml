# Why a controller stores its vote. No release has this bug: `--set kraft.votes=forGoodLogs` gives Kafka's rule.
model: kraft
about: Three KRaft controllers that can vote twice, one crash and one early election

otherBudgets: 0
config:
  kraft: { grain: raft, controllers: 3, votes: twice }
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
  prompt: [control, checkpoints]
  budgets: { controllerCrashes: 1, electionTimeouts: 1 }
properties: [controllers-agree-on-leaders]

run:
  engine: exhaustive
