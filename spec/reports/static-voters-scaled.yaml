model: kraft
about: A static quorum that gets two more controllers by a rolling restart
report:
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/9429
  happened: New controllers were started with the new voter list before the old ones were restarted with it. One of them became the leader, which nodes with the old list did not accept.
  outcomes:
    - verdict: violated
      means: The two new controllers are a majority of the new list, and elect a leader that has no metadata. The brokers' fatal error in the report is not modelled.
    - check: --set kraft.newMembers=[1,2]
      verdict: holds
      means: With one controller more, nobody is elected without the old one. So add one at a time, or use a dynamic quorum.
config:
  kraft: { grain: voters, voterIdentity: number, controllers: 1, spareControllers: 2, newMembers: [1, 2, 3] }
  kafka: { autoLeaderRebalance: false, producer: givesUp, acks: [all, "1", "0"], produceRequests: 1, brokers: 1, clients: 0, topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } } }
  start: settled
  inFlight: dropped
  prompt: [clients, metadata, control, fetches, checkpoints]
  budgets: { memberChanges: 3 }
otherBudgets: 0
properties: [committed-metadata-stays]
run: { engine: exhaustive }
