model: cluster
about: A broker that reaches ZooKeeper and the other brokers, while clients do not reach it
report:
  source: https://manongdao.com/q-1370374.html
  happened: A firewall drops what clients send to one broker. The broker stays registered and keeps its partitions.
  outcomes:
    - check: --property writes-go-on
      verdict: violated
      steps: 1
      means: Nobody can write to its partitions as long as the fault lasts.
    - check: --property partitions-are-led
      verdict: holds
      means: The cluster sees nothing wrong. Every partition has a leader, so no other one is elected.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  sites: { outside: { processes: [client1], cuts: 1, failures: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
