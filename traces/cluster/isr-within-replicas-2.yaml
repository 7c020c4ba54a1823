# Violated: A partition's replicas are on different brokers, its ISR contains only replicas, and its leader is in the ISR. With ZooKeeper, the ISR always contains a replica, and may include a broker from a just-withdrawn reassignment. Wrong here: two replicas of a partition can be on the same broker
# The trace has 0 steps.
# See it happen: quorate replay traces/cluster/isr-within-replicas-2.yaml

format: quorate-trace/2
property: isr-within-replicas
says: "A partition's replicas are on different brokers, its ISR contains only replicas, and its leader is in the ISR. With ZooKeeper, the ISR always contains a replica, and may include a broker from a just-withdrawn reassignment. Wrong here: two replicas of a partition can be on the same broker"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    replicaAssignment: withRepetition }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "0", runs: 1, steps: 0, shortest: true }
where: { partition: orders-0, replicas: [ 2, 2 ], what: two replicas on one broker }
steps: []
