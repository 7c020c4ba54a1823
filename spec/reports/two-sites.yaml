model: cluster
about: A cluster in two data centres, one of which is isolated or fails
report:
  source: https://circuitwall.net/articles/kafka-multi-dc/
  happened: One of two data centres is isolated. The other one was to take over.
  outcomes:
    - verdict: violated
      steps: 1
      means: The site with most ZooKeeper servers is gone, and the other one elects no controller and no leader.
    - check: --set sites.north.cuts=0 --set sites.north.failures=0 --set sites.south.cuts=1 --set sites.south.failures=1 --depth 3
      verdict: holds-to-bound
      means: The cluster survives only the loss of the smaller site.
config:
  zookeeper: { servers: 3 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  sites:
    north: { processes: [zk1, zk2, broker1], cuts: 1, failures: 1 }
    south: { processes: [zk3, broker2], cuts: 0, failures: 0 }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 0, records: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [partitions-are-led]
run: { engine: exhaustive }
