# Violated: Once faults stop, no broker leads or fetches a partition not assigned to it. Wrong here: a broker rejects StopReplica with the replica's current epoch (KAFKA-13972)
# The trace has 2 steps, and 2 after faults stop.
# See it happen: quorate replay traces/cluster/removed-replicas-stop.yaml

format: quorate-trace/2
property: removed-replicas-stop
says: "Once faults stop, no broker leads or fetches a partition not assigned to it. Wrong here: a broker rejects StopReplica with the replica's current epoch (KAFKA-13972)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    stopReplicaEpoch: above }
  inFlight: kept
  prompt: [ clients, zookeeper, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 2, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "1:0:0", runs: 15, steps: 43, shrunkFrom: 4 }
where: { what: a stray replica, partition: orders-0, broker: 1, replicas: [ 2 ] }
steps:
  - action: ReassignReplica # 1
    choice: { broker: 2, partition: orders-0, from: 2, to: 1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[2]] → [[1, 2]]"
      servers.1.snapshot.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000012 → 1000020
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000017 → 1000021
      servers.1.snapshotZxid: 1000019 → 1000021
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[2]] → [[1, 2]]"
      servers.1.tree.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      servers.1.tree.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000012 → 1000020
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000017 → 1000021
      servers.1.lastProcessed: 1000019 → 1000021
      zkClients.broker2.lastZxidSeen: 1000019 → 1000021
      zkClients.broker2.watches.data:/brokers/topics/orders: 1000012 → 1000020
      budgets.reassignments: 2 → 1
      brokers.1.checkpoints: false → true
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 0 → 1
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      replicas.2/orders-0.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 1, startOffset: 0}]"
      replicas.2/orders-0.leaderEpoch: 0 → 1
      replicas.2/orders-0.partitionEpoch: 0 → 1
      replicas.2/orders-0.replicas: "[2] → [1, 2]"
      replicas.2/orders-0.leadership.followers: "{} → {1: none}"
      checkpoints.1: "{} → {orders-0: 0}"
      fetchChannels.broker1>broker2: "+ {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      controllers.2.topics.orders.assignment: "[[2]] → [[1, 2]]"
      controllers.2.topics.orders.version: 0 → 1
      controllers.2.topics.orders.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      controllers.2.states.orders-0.leaderEpoch: 0 → 1
      controllers.2.states.orders-0.version: 0 → 1
      controllers.2.reassignments: "{} → {orders-0: {kind: waiting}}"
      history.zkCompacted: 1000019 → 1000021
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1]], added: [1]}"
  - action: CancelReassignment # 2
    choice: { broker: 2, partition: orders-0 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[1, 2]] → [[2]]"
      servers.1.snapshot.nodes./brokers/topics/orders.data.reassignments: "{0: {adding: [1], removing: [2]}} → absent"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 1 → 3
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000020 → 1000024
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.snapshotZxid: 1000021 → 1000024
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[1, 2]] → [[2]]"
      servers.1.tree.nodes./brokers/topics/orders.data.reassignments: "{0: {adding: [1], removing: [2]}} → absent"
      servers.1.tree.nodes./brokers/topics/orders.version: 1 → 3
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000020 → 1000024
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.lastProcessed: 1000021 → 1000024
      zkClients.broker2.lastZxidSeen: 1000021 → 1000024
      zkClients.broker2.watches.data:/brokers/topics/orders: 1000020 → 1000024
      budgets.reassignments: 1 → 0
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.replicas: "[1, 2] → [2]"
      replicas.2/orders-0.leadership.followers: "{1: none} → {}"
      controllers.2.topics.orders.assignment: "[[1, 2]] → [[2]]"
      controllers.2.topics.orders.reassignments: "{0: {adding: [1], removing: [2]}} → absent"
      controllers.2.topics.orders.version: 1 → 3
      controllers.2.states.orders-0.leaderEpoch: 1 → 2
      controllers.2.states.orders-0.version: 1 → 2
      controllers.2.reassignments: "{orders-0: {kind: waiting}} → {}"
      history.zkCompacted: 1000021 → 1000024
      history.reassigned.orders-0.asked: "[[1]] → [[2]]"
healing:
  - action: HandleFetch # 1
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 1, lastFet…"
      fetchChannels.broker2>broker1: "+ {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
  - action: HandleFetchResponse # 2
    choice: { follower: 1, leader: 2, partition: orders-0 }
    changes:
      replicas.1/orders-0.fetcher.state: fetching → fenced
      replicas.1/orders-0.fetcher.awaiting: true → false
      fetchChannels.broker2>broker1: "− {kind: FetchResponse, partition: orders-0, offset: 0, leaderEpoch: 1,…"
