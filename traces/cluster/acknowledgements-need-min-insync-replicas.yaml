# Violated: A record is acknowledged with acks=all only if at least min.insync.replicas replicas have stored it, or all replicas if there are fewer. Wrong here: acks=all does not require min.insync.replicas
# The trace has 6 steps.
# See it happen: quorate replay traces/cluster/acknowledgements-need-min-insync-replicas.yaml

format: quorate-trace/2
property: acknowledgements-need-min-insync-replicas
says: "A record is acknowledged with acks=all only if at least min.insync.replicas replicas have stored it, or all replicas if there are fewer. Wrong here: acks=all does not require min.insync.replicas"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } },
    minInsyncReplicasCheck: "off", isrChange: zooKeeper }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "34:0:0", runs: 286, steps: 8535, shrunkFrom: 21, shortest: true }
where: { partition: orders-0, offset: 0, holders: 1, required: 2 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 1 }
    changes:
      servers.1.connections.broker1: "{session: 1000014, dataWatches: [/brokers/topics/orders, /controller]… → absent"
      zkClients.broker1.alive: true → false
      zkClients.broker1.phase: connected → disconnected
      zkClients.broker1.server: 1 → none
      zkClients.broker1.session: 1000014 → none
      zkClients.broker1.lastZxidSeen: 1000021 → 0
      zkClients.broker1.watches.child:/config/changes: 1000008 → absent
      zkClients.broker1.watches.data:/controller: 1000020 → absent
      zkClients.broker1.watches.child:/brokers/ids: 1000019 → absent
      zkClients.broker1.watches.child:/brokers/topics: 1000012 → absent
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → absent
      zkClients.broker1.watches.child:/isr_change_notification: 1000009 → absent
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1000017 → none
      brokers.1.registeredSession: 1000014 → none
      brokers.1.controllerEpoch: 1 → 0
      brokers.1.activeController: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 2} → {}"
      metadata.1.controller: 1 → none
      metadata.1.brokers: "[1, 2, 3] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 2 → none
      replicas.1/orders-0.leaderEpoch: 0 → -1
      replicas.1/orders-0.partitionEpoch: 0 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: none, starting: {}, live… → none"
  - action: Produce # 2
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      clientChannels.client1>broker2: "+ {kind: Produce, partition: orders-0, value: 1, acks: all}"
      counters.records: 0 → 1
  - action: HandleProduce # 3
    choice: { broker: 2, client: 1 }
    changes:
      replicas.2/orders-0.log: "[] → [{epoch: 0, value: 1}]"
      replicas.2/orders-0.leadership.waiting: "+ {client: client1, offset: 0, value: 1}"
      clientChannels.client1>broker2: "− {kind: Produce, partition: orders-0, value: 1, acks: all}"
      history.origins: "{} → {1: [1]}"
  - action: ShrinkIsr # 4
    choice: { leader: 2, follower: 1, partition: orders-0 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: isrChange, partition: orders-0, leaderEpoch: 0}}"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: setData, path: /brokers/topics/orde…"
      replicas.2/orders-0.leadership.pending: "none → {isr: [2]}"
  - action: ServeRequest # 5
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./isr_change_notification.pzxid: 1000009 → 1000023
      servers.1.snapshot.nodes./isr_change_notification.creates: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000022
      servers.1.snapshot.nodes./isr_change_notification/isr_change_0000000000: "absent → {data: orders-0, version: 0, czxid: 1000023, mzxid: 1000023, pzxid: 1…"
      servers.1.snapshotZxid: 1000021 → 1000023
      servers.1.tree.nodes./isr_change_notification.pzxid: 1000009 → 1000023
      servers.1.tree.nodes./isr_change_notification.creates: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000022
      servers.1.tree.nodes./isr_change_notification/isr_change_0000000000: "absent → {data: orders-0, version: 0, czxid: 1000023, mzxid: 1000023, pzxid: 1…"
      servers.1.lastProcessed: 1000021 → 1000023
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: setData, path: /brokers/topics/orde…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /brokers/topics/orders/pa…"
      history.zkCompacted: 1000021 → 1000023
  - action: HandleZooKeeper # 6
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000020 → 1000023
      zkClients.broker2.pending: "− {purpose: {kind: isrChange, partition: orders-0, leaderEpoch: 0}}"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /brokers/topics/orders/pa…"
      replicas.2/orders-0.highWatermark: 0 → 1
      replicas.2/orders-0.partitionEpoch: 0 → 1
      replicas.2/orders-0.leadership.isr: "[2, 1] → [2]"
      replicas.2/orders-0.leadership.pending: "{isr: [2]} → none"
      replicas.2/orders-0.leadership.waiting: "− {client: client1, offset: 0, value: 1}"
      checkpoints.2.orders-0: 0 → 1
      clientChannels.broker2>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.thinAcknowledgements: "+ {partition: orders-0, offset: 0, holders: 1, required: 2}"
