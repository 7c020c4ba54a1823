model: kraft
about: A KRaft cluster with two controllers, one of which fails
report:
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/11613
  happened: A user of KRaft asks what happens when controllers are lost.
  outcomes:
    - check: --property writes-go-on --set budgets.brokersRemoved=0
      verdict: holds
      means: As long as no broker fails, clients write and read as before.
    - check: --property partitions-are-led
      verdict: violated
      steps: 2
      means: A partition whose leader fails gets no other one, because one of two controllers is not a majority.
config:
  kraft: { grain: raft, controllers: 2 }
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    brokers: 2
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, metadata, control, elections, checkpoints]
  budgets:
    brokersRemoved: 1
    brokerCrashes: 0
    controllerCrashes: 1
    electionTimeouts: 0
    records: 0
    sessionExpiries: 0
    cuts: 0
    slowFollowers: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
run: { engine: exhaustive }
