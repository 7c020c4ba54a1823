model: zookeeper
about: Five ZooKeeper servers and one client, with crashes and network partitions

otherBudgets: 0
config:
  servers: 5
  clients: 1
  attachedTo: 5
  zookeeper: { grain: zab }
  budgets: { writes: 2, serverCrashes: 3, cuts: 2 }
properties: [acknowledged-writes-survive, no-split-brain-in-zookeeper, trees-converge]

run: { runs: 300, seed: 1 }
