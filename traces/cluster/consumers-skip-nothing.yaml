# Violated: A consumer that starts in a new partition or a recreated topic, or resets its offset, reads all of the partition's records. Wrong here: a consumer starts at the end of a partition that is new to it (the default of auto.offset.reset)
# The trace has 4 steps.
# See it happen: quorate replay traces/cluster/consumers-skip-nothing.yaml

format: quorate-trace/2
property: consumers-skip-nothing
says: "A consumer that starts in a new partition or a recreated topic, or resets its offset, reads all of the partition's records. Wrong here: a consumer starts at the end of a partition that is new to it (the default of auto.offset.reset)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, expandsTo: 2, replicationFactor: 1, minInsyncReplicas: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ clients, zookeeper, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, topicsExpanded: 1, configsAltered: 0, preferredElections: 0, serverCrashes: 0,
    controllerMoves: 0 }
found: { by: random, seed: 1, path: "57:0:0", runs: 300, steps: 1217, shrunkFrom: 4, shortest: true }
where: { client: client1, partition: orders-1, offset: 0, record: 1, position: 1 }
steps:
  - action: ExpandTopic # 1
    choice: { broker: 1, topic: orders }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[1]] → [[1], [1]]"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000012 → 1000018
      servers.1.snapshot.nodes./brokers/topics/orders/partitions.pzxid: 1000017 → 1000019
      servers.1.snapshot.nodes./brokers/topics/orders/partitions.creates: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/1: "absent → {data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/1/state: "absent → {data: {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1}, ver…"
      servers.1.snapshotZxid: 1000017 → 1000019
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[1]] → [[1], [1]]"
      servers.1.tree.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000012 → 1000018
      servers.1.tree.nodes./brokers/topics/orders/partitions.pzxid: 1000017 → 1000019
      servers.1.tree.nodes./brokers/topics/orders/partitions.creates: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/1: "absent → {data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/1/state: "absent → {data: {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1}, ver…"
      servers.1.lastProcessed: 1000017 → 1000019
      zkClients.broker1.lastZxidSeen: 1000017 → 1000019
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → 1000018
      budgets.topicsExpanded: 1 → 0
      metadata.1.partitions.orders-1: "absent → {topicId: 1, leader: 1, leaderEpoch: 0}"
      replicas.1/orders-1: "none → {topicId: 1, log: [], logStart: 0, epochs: [{epoch: 0, startOffset: 0…"
      checkpoints.1: "{orders-0: 0} → {orders-0: 0, orders-1: 0}"
      controllers.1.topics.orders.assignment: "[[1]] → [[1], [1]]"
      controllers.1.topics.orders.version: 0 → 1
      controllers.1.states.orders-1: "absent → {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1, version: 0}"
      history.zkCompacted: 1000017 → 1000019
  - action: RequestMetadata # 2
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.metadata.partitions.orders-1: "absent → {topicId: 1, leader: 1, leaderEpoch: 0}"
  - action: Produce # 3
    choice: { client: 1, partition: orders-1, acks: all }
    changes:
      budgets.records: 1 → 0
      replicas.1/orders-1.log: "[] → [{epoch: 0, value: 1}]"
      replicas.1/orders-1.highWatermark: 0 → 1
      checkpoints.1.orders-1: 0 → 1
      counters.records: 0 → 1
      history.acknowledged.orders-1: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: Consume # 4
    choice: { client: 1, partition: orders-1 }
    changes:
      clients.client1.positions: "{orders-0: 0} → {orders-0: 0, orders-1: 1}"
      history.latestOffsets.client1/orders-1: "absent → {topicId: 1, offset: 1}"
