# A split brain of Kafka 3.9 to 4.4: docs/findings/skipped-voters.md. `--set kraft.votersAfterTruncation=read` gives the fix.
# The proof of the fix takes several minutes, because it has four times as many states.
model: kraft
about: Three KRaft controllers, a leader that resigns with uncommitted records, and two changes of the voters

otherBudgets: 0
config:
  kraft: { grain: voters, controllers: 3, spareControllers: 0 }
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
  prompt: [control, elections, checkpoints]
  budgets: { topicsDeleted: 1, topicsCreated: 1, controllerStops: 1, voterChanges: 2, electionTimeouts: 1 }
properties: [committed-metadata-stays]

# No release fixes this bug, so a check would otherwise name it and pass.
failOn: [skipped-voters]

run:
  engine: exhaustive
