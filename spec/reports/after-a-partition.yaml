model: cluster
about: Brokers that lose ZooKeeper for a while, one after another
report:
  source: https://www.honeycomb.io/blog/bitten-by-a-kafka-bug-postmortem
  happened: The brokers lost ZooKeeper for a while. Hours later some brokers knew none of the others. The authors name bugs that are fixed in 0.10.2.1.
  outcomes:
    - check: --set kafka.profile=kafka-0.10
      verdict: violated
      steps: 4
      means: All brokers are registered, but none of them can become the controller (KAFKA-4959). This is probably what happened, because 0.10.2.1 changes nothing else in the controller. It needs TLS between brokers.
    - check: --set kafka.profile=kafka-0.11
      verdict: holds
      means: A controller whose session expires can be elected again.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    clients: 0
    topics: { events: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, fetches, checkpoints]
  budgets: { sessionExpiries: 1, failedResignations: 2, records: 0, brokerCrashes: 0, serverCrashes: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [cluster-heals]
run: { engine: exhaustive }
