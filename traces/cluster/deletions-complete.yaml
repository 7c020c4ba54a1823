# Violated: Once faults stop, topic deletion completes. It may wait for a broker that is gone, or for a failed disk. Wrong here: a new controller does not continue the deletion of a topic (KAFKA-1681)
# The trace has 2 steps, and 31 after faults stop.
# See it happen: quorate replay traces/cluster/deletions-complete.yaml

format: quorate-trace/2
property: deletions-complete
says: "Once faults stop, topic deletion completes. It may wait for a broker that is gone, or for a failed disk. Wrong here: a new controller does not continue the deletion of a topic (KAFKA-1681)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    pendingDeletions: left }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    configsAltered: 0, preferredElections: 0, serverCrashes: 0 }
found: { by: random, seed: 1, path: "5:0:0", runs: 23, steps: 524, shrunkFrom: 35 }
where: { what: a deletion that is not completed, topic: orders }
steps:
  - action: DeleteTopic # 1
    choice: { broker: 1, topic: orders }
    changes:
      zkClients.broker1.pending: "[] → [{purpose: {kind: administration}}]"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: create, path: /admin/delete_topics/…"
      budgets.topicsDeleted: 1 → 0
  - action: DeleteControllerNode # 2
    choice: {}
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000018 → 1000020
      servers.1.snapshot.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.snapshotZxid: 1000019 → 1000020
      servers.1.tree.nodes./.pzxid: 1000018 → 1000020
      servers.1.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.lastProcessed: 1000019 → 1000020
      servers.1.connections.broker1.dataWatches: "[/brokers/topics/orders, /controller] → [/brokers/topics/orders]"
      servers.1.connections.broker2.dataWatches: "[/controller] → []"
      zkChannels.{zk1>broker1,zk1>broker2}: "+ {kind: WatchEvent, event: {type: NodeDeleted, path: /controller}}"
      budgets.controllerMoves: 1 → 0
      history.zkCompacted: 1000019 → 1000020
healing:
  - action: ServeRequest # 1
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000005 → 1000021
      servers.1.snapshot.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.snapshot.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000021, mzxid: 1000021, pzxid: 10000…"
      servers.1.snapshotZxid: 1000020 → 1000021
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000005 → 1000021
      servers.1.tree.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.tree.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000021, mzxid: 1000021, pzxid: 10000…"
      servers.1.lastProcessed: 1000020 → 1000021
      servers.1.connections.broker1.childWatches: − /admin/delete_topics
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: create, path: /admin/delete_topics/…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /admin/de…  + {kind: Response, results: [{ok: true, path: /admin/delete_topic…"
      history.zkCompacted: 1000020 → 1000021
  - action: HandleZooKeeper # 2
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker1.watches.data:/controller: 1000018 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeDeleted, path: /controller}}"
  - action: HandleZooKeeper # 3
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.data:/controller: 1000018 → absent
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "− {kind: WatchEvent, event: {type: NodeDeleted, path: /controller}}"
  - action: ServeRequest # 4
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[] → [/controller]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
  - action: ServeRequest # 5
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.dataWatches: + /controller
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
  - action: HandleZooKeeper # 6
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /admin/delete_to…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /admin/de…"
      controllers.1.task: "none → {kind: reading, event: deletions, partitions: [orders-0]}"
  - action: HandleZooKeeper # 7
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000018 → 1000021
      zkClients.broker2.pending.0.purpose: "{kind: controllerLookup} → {kind: controllerElection, epoch: 2}"
      zkClients.broker2.watches.exist:/controller: absent → 0
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
  - action: ServeRequest # 8
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000020 → 1000022
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000018 → 1000022
      servers.1.snapshot.nodes./controller: "absent → {data: {broker: 2}, version: 0, czxid: 1000022, mzxid: 1000022, pzxid…"
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./.pzxid: 1000020 → 1000022
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000018 → 1000022
      servers.1.tree.nodes./controller: "absent → {data: {broker: 2}, version: 0, czxid: 1000022, mzxid: 1000022, pzxid…"
      servers.1.lastProcessed: 1000021 → 1000022
      servers.1.connections.broker1.dataWatches: "[/brokers/topics/orders, /controller] → [/brokers/topics/orders]"
      servers.1.connections.broker2.dataWatches: "[/controller] → []"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker2: "+ {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}  + {kind: Response, results: [{ok: true, results: [{ok: true, path: /co…"
      history.zkCompacted: 1000021 → 1000022
  - action: ServeRequest # 9
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.childWatches: "[/brokers/ids, /brokers/topics, /config/changes, /isr_change_notifica… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /admin/delete_to…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /admin/delete_topics, chi…"
  - action: HandleZooKeeper # 10
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000019 → 1000021
      zkClients.broker1.pending: "− {purpose: {kind: administration}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /admin/delete_topics/orde…"
  - action: HandleZooKeeper # 11
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.exist:/controller: 0 → absent
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "− {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}"
  - action: ServeRequest # 12
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[] → [/controller]"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 13
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerLookup}}  + {purpose: {kind: controllerElection, epoch: 2}}"
      zkClients.broker1.watches.exist:/controller: absent → 0
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: false, error: NoNode, path: /controll…"
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: {kind: reading, event: d… → none"
  - action: ServeRequest # 14
    choice: { server: 1, client: broker1 }
    changes:
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: false, error: NodeExists, path: /cont…"
  - action: HandleZooKeeper # 15
    choice: { broker: 2 }
    changes:
      zkClients.broker2.lastZxidSeen: 1000021 → 1000022
      zkClients.broker2.pending: "− {purpose: {kind: controllerElection, epoch: 2}}  + {purpose: {kind: controllerTask, epoch: 2}}"
      zkChannels.broker2>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.2: "none → {epoch: 2, epochVersion: 2, queue: [], task: {kind: reading, event: f…"
  - action: ServeRequest # 16
    choice: { server: 1, client: broker2 }
    changes:
      servers.1.connections.broker2.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker2.childWatches: "[/config/changes] → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker2>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/ids, wa…"
      zkChannels.zk1>broker2: "+ {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
  - action: HandleZooKeeper # 17
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerLookup}}"
      zkClients.broker1.watches.exist:/controller: 0 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeCreated, path: /controller}}"
  - action: ServeRequest # 18
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.dataWatches: + /controller
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 19
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: controllerLookup}}"
      zkClients.broker2.watches.data:/controller: absent → 1000022
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 20
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000021 → 1000022
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/admin/delete_topics: absent → 1000021
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /admin/delete_topics, chi…"
  - action: HandleZooKeeper # 21
    choice: { broker: 2 }
    changes:
      zkClients.broker2.pending: "− {purpose: {kind: controllerTask, epoch: 2}}"
      zkClients.broker2.watches.child:/brokers/ids: absent → 1000017
      zkClients.broker2.watches.child:/brokers/topics: absent → 1000012
      zkClients.broker2.watches.data:/brokers/topics/orders: absent → 1000012
      zkClients.broker2.watches.child:/isr_change_notification: absent → 1000009
      zkClients.broker2.watches.child:/admin/delete_topics: absent → 1000021
      zkChannels.zk1>broker2: "− {kind: Response, results: [{ok: true, path: /brokers/ids, children: […"
      controllers.2.task: "{kind: reading, event: failover, partitions: [orders-0]} → none"
      controllers.2.live: "{} → {1: 1000016, 2: 1000017}"
      controllers.2.topics.orders: "absent → {topicId: 1, assignment: [[2, 1]], version: 0}"
      controllers.2.states.orders-0: "absent → {leader: 2, isr: [2, 1], leaderEpoch: 0, controllerEpoch: 1, version:…"
      controllers.2.deletions: "{} → {orders: none}"
      controlChannels.broker2>broker1: "+ {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000016, cont…  + {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000016, …"
      controlChannels.broker2>broker2: "+ {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017, cont…  + {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000017, …"
  - action: HandleUpdateMetadata # 22
    choice: { broker: 1, controller: 2 }
    changes:
      brokers.1.controllerEpoch: 1 → 2
      metadata.1.controller: 1 → 2
      controlChannels.broker2>broker1: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000016, cont…"
  - action: HandleLeaderAndIsr # 23
    choice: { broker: 1, controller: 2 }
    changes:
      controlChannels.broker2>broker1: "− {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000016, partit…"
  - action: HandleUpdateMetadata # 24
    choice: { broker: 2, controller: 2 }
    changes:
      brokers.2.controllerEpoch: 1 → 2
      metadata.2.controller: 1 → 2
      controlChannels.broker2>broker2: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017, cont…"
  - action: HandleLeaderAndIsr # 25
    choice: { broker: 2, controller: 2 }
    changes:
      controlChannels.broker2>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 2, brokerEpoch: 1000017, partit…"
  - action: HandleZooKeeper # 26
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerElection, epoch: 2}}  + {purpose: {kind: controllerLookup}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: false, error: NodeExists, path: /cont…"
  - action: ServeRequest # 27
    choice: { server: 1, client: broker1 }
    changes:
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: exists, path: /controller, watch: t…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleUpdateMetadata # 28
    choice: { broker: 1, controller: 2 }
    changes:
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      controlChannels.broker2>broker1: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000016, cont…"
  - action: HandleUpdateMetadata # 29
    choice: { broker: 2, controller: 2 }
    changes:
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      controlChannels.broker2>broker2: "− {kind: UpdateMetadata, controllerEpoch: 2, brokerEpoch: 1000017, cont…"
  - action: HandleZooKeeper # 30
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerLookup}}"
      zkClients.broker1.watches.data:/controller: absent → 1000022
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
  - action: HandleZooKeeper # 31
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerLookup}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /controller, data: {broke…"
