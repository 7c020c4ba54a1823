# Violated: Once faults stop, a partition has a leader if an in-sync replica or all replicas are running. No dead broker stays leader if there is a controller. Wrong here: a new controller leaves the replicas of dead brokers as they are (KAFKA-3143)
# The trace has 2 steps, and 14 after faults stop.
# See it happen: quorate replay traces/cluster/partitions-get-leaders.yaml

format: quorate-trace/2
property: partitions-get-leaders
says: "Once faults stop, a partition has a leader if an in-sync replica or all replicas are running. No dead broker stays leader if there is a controller. Wrong here: a new controller leaves the replicas of dead brokers as they are (KAFKA-3143)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    failoverReplicas: kept }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 2, serverCrashes: 0,
    controllerMoves: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 22, steps: 283, shrunkFrom: 19 }
where: { what: a dead leader, partition: orders-0, leader: 1, isr: [ 1, 2 ] }
steps:
  - action: RemoveBroker # 1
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
      budgets.brokersRemoved: 2 → 1
      brokers.1.status: up → removed
      brokers.1.brokerEpoch: 1000017 → none
      brokers.1.registeredSession: 1000014 → none
      brokers.1.controllerEpoch: 1 → 0
      brokers.1.activeController: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.controller: 1 → none
      metadata.1.brokers: "[1, 2, 3] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 0} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 0 → -1
      replicas.1/orders-0.partitionEpoch: 0 → -1
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 1, isr: [1, 2], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: none, starting: {}, live… → none"
  - action: RemoveBroker # 2
    choice: { broker: 2 }
    changes:
      servers.1.connections.broker2: "{session: 1000015, dataWatches: [/controller], childWatches: [/config… → absent"
      zkClients.broker2.alive: true → false
      zkClients.broker2.phase: connected → disconnected
      zkClients.broker2.server: 1 → none
      zkClients.broker2.session: 1000015 → none
      zkClients.broker2.lastZxidSeen: 1000020 → 0
      zkClients.broker2.watches.child:/config/changes: 1000008 → absent
      zkClients.broker2.watches.data:/controller: 1000020 → absent
      budgets.brokersRemoved: 1 → 0
      brokers.2.status: up → removed
      brokers.2.brokerEpoch: 1000018 → none
      brokers.2.registeredSession: 1000015 → none
      brokers.2.controllerEpoch: 1 → 0
      brokers.2.activeController: 1 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.controller: 1 → none
      metadata.2.brokers: "[1, 2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 0} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 0 → -1
      replicas.2/orders-0.replicas: "[1, 2] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
healing:
  - action: ExpireLostSession # 1
    choice: { client: broker1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000020 → 1000022
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.snapshot.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.snapshot.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000020, mzxid: 1000020, pzxid… → absent"
      servers.1.snapshot.sessions.1000014: "{client: broker1} → absent"
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./.pzxid: 1000020 → 1000022
      servers.1.tree.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000020, mzxid: 1000020, pzxid… → absent"
      servers.1.tree.sessions.1000014: "{client: broker1} → absent"
      servers.1.lastProcessed: 1000021 → 1000022
      servers.1.connections.broker3.dataWatches: "[/controller] → []"
      zkChannels.zk1>broker3: "+ {kind: WatchEvent, event: {type: NodeDeleted, path: /controller}}"
      history.zkCompacted: 1000021 → 1000022
  - action: ExpireLostSession # 2
    choice: { client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000022 → 1000023
      servers.1.snapshot.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.snapshot.sessions.1000015: "{client: broker2} → absent"
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.nodes./brokers/ids.pzxid: 1000022 → 1000023
      servers.1.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.tree.sessions.1000015: "{client: broker2} → absent"
      servers.1.lastProcessed: 1000022 → 1000023
      history.zkCompacted: 1000022 → 1000023
  - action: HandleZooKeeper # 3
    choice: { broker: 3 }
    changes:
      zkClients.broker3.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker3.watches.data:/controller: 1000020 → absent
      zkChannels.broker3>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker3: "− {kind: WatchEvent, event: {type: NodeDeleted, path: /controller}}"
  - action: ServeRequest # 4
    choice: { server: 1, client: broker3 }
    changes:
      servers.1.connections.broker3.dataWatches: "[] → [/controller]"
      zkChannels.broker3>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker3: "+ {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
  - action: HandleZooKeeper # 5
    choice: { broker: 3 }
    changes:
      zkClients.broker3.lastZxidSeen: 1000020 → 1000023
      zkClients.broker3.pending.0.purpose: "{kind: controllerLookup} → {kind: controllerElection, epoch: 2}"
      zkClients.broker3.watches.exist:/controller: absent → 0
      zkChannels.broker3>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker3: "− {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
  - action: ServeRequest # 6
    choice: { server: 1, client: broker3 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000022 → 1000024
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000020 → 1000024
      servers.1.snapshot.nodes./controller: "absent → {data: {broker: 3}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./.pzxid: 1000022 → 1000024
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000020 → 1000024
      servers.1.tree.nodes./controller: "absent → {data: {broker: 3}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.lastProcessed: 1000023 → 1000024
      servers.1.connections.broker3.dataWatches: "[/controller] → []"
      zkChannels.broker3>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker3: "+ {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}  + {kind: Response, results: [{ok: true, results: [{ok: true, path: /co…"
      history.zkCompacted: 1000023 → 1000024
  - action: HandleZooKeeper # 7
    choice: { broker: 3 }
    changes:
      zkClients.broker3.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker3.watches.exist:/controller: 0 → absent
      zkChannels.broker3>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker3: "− {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}"
  - action: ServeRequest # 8
    choice: { server: 1, client: broker3 }
    changes:
      servers.1.connections.broker3.dataWatches: "[] → [/controller]"
      zkChannels.broker3>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker3: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 9
    choice: { broker: 3 }
    changes:
      zkClients.broker3.lastZxidSeen: 1000023 → 1000024
      zkClients.broker3.pending: "− {purpose: {kind: controllerElection, epoch: 2}}  + {purpose: {kind: controllerTask, epoch: 2}}"
      zkChannels.broker3>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker3: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.3: "none → {epoch: 2, epochVersion: 2, queue: [], task: {kind: reading, event: f…"
  - action: ServeRequest # 10
    choice: { server: 1, client: broker3 }
    changes:
      servers.1.connections.broker3.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker3.childWatches: "[/config/changes] → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker3>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker3: "+ {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
  - action: HandleZooKeeper # 11
    choice: { broker: 3 }
    changes:
      zkClients.broker3.pending: "− {purpose: {kind: controllerLookup}}"
      zkClients.broker3.watches.data:/controller: absent → 1000024
      zkChannels.zk1>broker3: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 12
    choice: { broker: 3 }
    changes:
      zkClients.broker3.pending: "− {purpose: {kind: controllerTask, epoch: 2}}"
      zkClients.broker3.watches.child:/brokers/ids: absent → 1000023
      zkClients.broker3.watches.child:/brokers/topics: absent → 1000012
      zkClients.broker3.watches.data:/brokers/topics/orders: absent → 1000012
      zkClients.broker3.watches.child:/isr_change_notification: absent → 1000009
      zkClients.broker3.watches.child:/admin/delete_topics: absent → 1000005
      zkChannels.zk1>broker3: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.3.task: "{kind: reading, event: failover, partitions: [orders-0]} → none"
      controllers.3.live: "{} → {3: 1000019}"
      controllers.3.topics.orders: "absent → {topicId: 1, assignment: [[1, 2]], version: 0}"
      controllers.3.states.orders-0: "absent → {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1, version:…"
      controllers.3.leftAlone: absent → [1, 2]
      controlChannels.broker3>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000019, cont…  + {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000019…"
  - action: HandleUpdateMetadata # 13
    choice: { broker: 3, controller: 3 }
    changes:
      brokers.3.controllerEpoch: 1 → 2
      metadata.3.controller: 1 → 3
      metadata.3.brokers: "[1, 2, 3] → [3]"
      controlChannels.broker3>broker3: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000019, cont…"
  - action: HandleUpdateMetadata # 14
    choice: { broker: 3, controller: 3 }
    changes:
      controlChannels.broker3>broker3: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000019, cont…"
