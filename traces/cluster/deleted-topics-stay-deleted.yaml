# Violated: A deleted topic stays deleted, and a new topic of the same name has none of its records. Wrong here: brokers keep the logs of deleted topics, and topics have no id
# The trace has 31 steps.
# See it happen: quorate replay traces/cluster/deleted-topics-stay-deleted.yaml

format: quorate-trace/2
property: deleted-topics-stay-deleted
says: "A deleted topic stays deleted, and a new topic of the same name has none of its records. Wrong here: brokers keep the logs of deleted topics, and topics have no id"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1, zxidGaps: refused }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last, topicIds: "off", stopReplica: keepsLog,
    vanishedRegistration: failed, deletionHold: kept, deletionInReassignment: starts, reassignmentInDeletion: resumed,
    leaderlessReassignment: waits, endAtElection: missed }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 1, configsAltered: 0,
    preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "7:0:0", runs: 24, steps: 934, shrunkFrom: 41, searchedTo: 25 }
where: { replica: 2/orders-0, topicId: 2, record: 1, producedTo: [ 1 ] }
steps:
  - action: DeleteTopic # 1
    choice: { broker: 1, topic: orders }
    changes:
      zkClients.broker1.pending: "[] → [{purpose: {kind: administration}}]"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: create, path: /admin/delete_topics/…"
      budgets.topicsDeleted: 1 → 0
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
  - action: ServeRequest # 4
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000005 → 1000022
      servers.1.snapshot.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.snapshot.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000022, mzxid: 1000022, pzxid: 10000…"
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000005 → 1000022
      servers.1.tree.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.tree.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000022, mzxid: 1000022, pzxid: 10000…"
      servers.1.lastProcessed: 1000021 → 1000022
      servers.1.connections.broker1.childWatches: − /admin/delete_topics
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: create, path: /admin/delete_topics/…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /admin/de…  + {kind: Response, results: [{ok: true, path: /admin/delete_topic…"
      history.zkCompacted: 1000021 → 1000022
  - action: HandleZooKeeper # 5
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → absent
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /admin/delete_to…"
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /admin/de…"
      controllers.1.task: "none → {kind: reading, event: deletions, partitions: [orders-0]}"
  - action: HandleZooKeeper # 6
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000021 → 1000022
      zkClients.broker1.pending: "− {purpose: {kind: administration}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /admin/delete_topics/orde…"
  - action: ServeRequest # 7
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.childWatches: "[/brokers/ids, /brokers/topics, /config/changes, /isr_change_notifica… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /admin/delete_to…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /admin/delete_topics, chi…"
  - action: HandleZooKeeper # 8
    choice: { broker: 1 }
    changes:
      zkClients.broker1.watches.child:/admin/delete_topics: absent → 1000022
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /admin/delete_topics, chi…"
      controllers.1.task.kind: reading → writing
      controllers.1.task.event: deletions → absent
      controllers.1.task.partitions: "[orders-0] → absent"
      controllers.1.task.transitions: "absent → [{partition: orders-0, next: {leader: none, isr: [1], leaderEpoch: 1,…"
      controllers.1.deletions: "{} → {orders: [1, 2]}"
      controllers.1.deletionPhase: absent → asking
      controllers.1.goingOffline: "absent → {brokers: [], electsFirst: false, replicas: [1/orders-0, 2/orders-0]}"
      controlChannels.broker1>broker2: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000018, cont…"
      controlChannels.broker1>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
      controlChannels.broker1>broker1: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: ServeRequest # 9
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → none
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.snapshotZxid: 1000022 → 1000023
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → none
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.lastProcessed: 1000022 → 1000023
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000022 → 1000023
  - action: HandleUpdateMetadata # 10
    choice: { broker: 2, controller: 1 }
    changes:
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      controlChannels.broker1>broker2: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000018, cont…"
  - action: HandleZooKeeper # 11
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000022 → 1000023
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.1.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: no… → none"
      controllers.1.states.orders-0.leader: 2 → none
      controllers.1.states.orders-0.isr: "[2, 1] → [1]"
      controllers.1.states.orders-0.leaderEpoch: 0 → 1
      controllers.1.states.orders-0.version: 0 → 1
      controllers.1.deletionPhase: asking → absent
      controllers.1.goingOffline: "{brokers: [], electsFirst: false, replicas: [1/orders-0, 2/orders-0]} → absent"
      controllers.1.replicaDeletions: "absent → {orders: {1: started, 2: started}}"
      controlChannels.broker1>broker2: "+ {kind: StopReplica, controllerEpoch: 1, brokerEpoch: 1000018, topic: …"
      controlChannels.broker1>broker1: "+ {kind: StopReplica, controllerEpoch: 1, brokerEpoch: 1000017, topic: …"
  - action: HandleStopReplica # 12
    choice: { broker: 2, controller: 1 }
    changes:
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 0 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      clientChannels.broker2>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: NOT_LEA…"
      controlChannels.broker1>broker2: "− {kind: StopReplica, controllerEpoch: 1, brokerEpoch: 1000018, topic: …"
      controlChannels.broker2>broker1: "+ {kind: StopReplicaResponse, topic: orders, topicId: 1, controllerEpoc…"
  - action: HandleStopReplicaResponse # 13
    choice: { broker: 2, controller: 1 }
    changes:
      controllers.1.deletions.orders: "[1, 2] → [1]"
      controllers.1.replicaDeletions.orders: "{1: started, 2: started} → {1: started}"
      controlChannels.broker2>broker1: "− {kind: StopReplicaResponse, topic: orders, topicId: 1, controllerEpoc…"
  - action: HandleUpdateMetadata # 14
    choice: { broker: 1, controller: 1 }
    changes:
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      controlChannels.broker1>broker1: "− {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017, cont…"
  - action: HandleStopReplica # 15
    choice: { broker: 1, controller: 1 }
    changes:
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 2 → none
      replicas.1/orders-0.leaderEpoch: 0 → -1
      replicas.1/orders-0.partitionEpoch: 0 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      controlChannels.broker1>broker1.0.kind: StopReplica → StopReplicaResponse
      controlChannels.broker1>broker1.0.brokerEpoch: 1000017 → absent
      controlChannels.broker1>broker1.0.partitions: "[{partition: orders-0, leaderEpoch: -2, deletePartition: true}] → absent"
  - action: HandleStopReplicaResponse # 16
    choice: { broker: 1, controller: 1 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      controllers.1.task: "none → {kind: deleting, topic: orders}"
      controllers.1.deletions.orders: "[1] → []"
      controllers.1.replicaDeletions: "{orders: {1: started}} → absent"
      controllers.1.deletionPhase: absent → removing
      controlChannels.broker1>broker1: "− {kind: StopReplicaResponse, topic: orders, topicId: 1, controllerEpoc…"
  - action: ServeRequest # 17
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000012 → 1000024
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000022 → 1000024
      servers.1.snapshot.nodes./config/topics.pzxid: 1000011 → 1000024
      servers.1.snapshot.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000021, mzxid: 1000021, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: none, isr: [1], leaderEpoch: 1, controllerEpoch: 1}, … → absent"
      servers.1.snapshot.nodes./admin/delete_topics/orders: "{data: none, version: 0, czxid: 1000022, mzxid: 1000022, pzxid: 10000… → absent"
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./brokers/topics.pzxid: 1000012 → 1000024
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000022 → 1000024
      servers.1.tree.nodes./config/topics.pzxid: 1000011 → 1000024
      servers.1.tree.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.tree.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000021, mzxid: 1000021, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: none, isr: [1], leaderEpoch: 1, controllerEpoch: 1}, … → absent"
      servers.1.tree.nodes./admin/delete_topics/orders: "{data: none, version: 0, czxid: 1000022, mzxid: 1000022, pzxid: 10000… → absent"
      servers.1.lastProcessed: 1000023 → 1000024
      servers.1.connections.broker1.dataWatches: − /brokers/topics/orders
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/brokers/ids, /config/changes, /isr_change_notification]"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /admin/de…  + {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /br…"
      history.zkCompacted: 1000023 → 1000024
  - action: HandleZooKeeper # 18
    choice: { broker: 1 }
    changes:
      zkClients.broker1.watches.child:/admin/delete_topics: 1000022 → absent
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /admin/de…"
      controllers.1.queue: "[] → [deletions]"
  - action: HandleZooKeeper # 19
    choice: { broker: 1 }
    changes:
      zkClients.broker1.watches.child:/brokers/topics: 1000012 → absent
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      controllers.1.queue: "[deletions] → [deletions, topics]"
  - action: HandleZooKeeper # 20
    choice: { broker: 1 }
    changes:
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → absent
      zkChannels.zk1>broker1: "− {kind: WatchEvent, event: {type: NodeDeleted, path: /brokers/topics/o…"
  - action: HandleZooKeeper # 21
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000023 → 1000024
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /admin/delete_to…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.1.queue: "[deletions, topics] → [topics]"
      controllers.1.task.kind: deleting → reading
      controllers.1.task.topic: orders → absent
      controllers.1.task.event: absent → deletions
      controllers.1.task.partitions: absent → [orders-0]
      controllers.1.topics.orders: "{topicId: 1, assignment: [[2, 1]], version: 0} → absent"
      controllers.1.states.orders-0: "{leader: none, isr: [1], leaderEpoch: 1, controllerEpoch: 1, version:… → absent"
      controllers.1.deletions: "{orders: []} → {}"
      controllers.1.deletionPhase: removing → absent
      history.deletedTopicIds: "[] → [1]"
  - action: CreateTopic # 22
    choice: { broker: 1, topic: orders, startIndex: 0 }
    changes:
      zkClients.broker1.pending: "+ {purpose: {kind: administration}}"
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      budgets.topicsCreated: 1 → 0
      counters.topicIds: 1 → 2
  - action: ServeRequest # 23
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.childWatches: "[/brokers/ids, /config/changes, /isr_change_notification] → [/admin/delete_topics, /brokers/ids, /config/changes, /isr_change_not…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /admin/delete_to…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /admin/delete_topics, chi…"
  - action: HandleZooKeeper # 24
    choice: { broker: 1 }
    changes:
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}  + {purpose: {kind: controllerTask, epoch: 1}}"
      zkClients.broker1.watches.child:/admin/delete_topics: absent → 1000024
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: getChildren, path: /brokers/topics,…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /admin/delete_topics, chi…"
      controllers.1.queue: "[topics] → []"
      controllers.1.task.event: deletions → topics
  - action: ServeRequest # 25
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000024 → 1000025
      servers.1.snapshot.nodes./brokers/topics.creates: 1 → 2
      servers.1.snapshot.nodes./config/topics.pzxid: 1000024 → 1000025
      servers.1.snapshot.nodes./config/topics.creates: 1 → 2
      servers.1.snapshot.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000025, mzxid: 100…"
      servers.1.snapshot.nodes./brokers/topics/orders: "absent → {data: {topicId: 2, assignment: [[1, 2]]}, version: 0, czxid: 1000025…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000025, mzxid: 1000025, pzxid: 10000…"
      servers.1.snapshotZxid: 1000024 → 1000025
      servers.1.tree.nodes./brokers/topics.pzxid: 1000024 → 1000025
      servers.1.tree.nodes./brokers/topics.creates: 1 → 2
      servers.1.tree.nodes./config/topics.pzxid: 1000024 → 1000025
      servers.1.tree.nodes./config/topics.creates: 1 → 2
      servers.1.tree.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000025, mzxid: 100…"
      servers.1.tree.nodes./brokers/topics/orders: "absent → {data: {topicId: 2, assignment: [[1, 2]]}, version: 0, czxid: 1000025…"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000025, mzxid: 1000025, pzxid: 10000…"
      servers.1.lastProcessed: 1000024 → 1000025
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: create, pa…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000024 → 1000025
  - action: HandleZooKeeper # 26
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000024 → 1000025
      zkClients.broker1.pending: "− {purpose: {kind: administration}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
  - action: ServeRequest # 27
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.connections.broker1.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /config/changes, /isr_change_not… → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: getChildren, path: /brokers/topics,…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, path: /brokers/topics, children…"
  - action: HandleZooKeeper # 28
    choice: { broker: 1 }
    changes:
      zkClients.broker1.watches.child:/brokers/topics: absent → 1000025
      zkClients.broker1.watches.data:/brokers/topics/orders: absent → 1000025
      zkChannels.broker1>zk1: "+ {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, path: /brokers/topics, children…"
      controllers.1.task.kind: reading → writing
      controllers.1.task.event: topics → absent
      controllers.1.task.partitions: "[orders-0] → absent"
      controllers.1.task.transitions: "absent → [{partition: orders-0, next: {leader: 1, isr: [1, 2], leaderEpoch: 0,…"
      controllers.1.topics.orders: "absent → {topicId: 2, assignment: [[1, 2]], version: 0}"
  - action: ServeRequest # 29
    choice: { server: 1, client: broker1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders/partitions.pzxid: 1000025 → 1000026
      servers.1.snapshot.nodes./brokers/topics/orders/partitions.creates: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000026, mzxid: 1000026, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1}, …"
      servers.1.snapshotZxid: 1000025 → 1000026
      servers.1.tree.nodes./brokers/topics/orders/partitions.pzxid: 1000025 → 1000026
      servers.1.tree.nodes./brokers/topics/orders/partitions.creates: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000026, mzxid: 1000026, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1}, …"
      servers.1.lastProcessed: 1000025 → 1000026
      zkChannels.broker1>zk1: "− {kind: Request, operations: [{op: multi, operations: [{op: check, pat…"
      zkChannels.zk1>broker1: "+ {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      history.zkCompacted: 1000025 → 1000026
  - action: HandleZooKeeper # 30
    choice: { broker: 1 }
    changes:
      zkClients.broker1.lastZxidSeen: 1000025 → 1000026
      zkClients.broker1.pending: "− {purpose: {kind: controllerTask, epoch: 1}}"
      zkChannels.zk1>broker1: "− {kind: Response, results: [{ok: true, results: [{ok: true, path: /con…"
      controllers.1.task: "{kind: writing, transitions: [{partition: orders-0, next: {leader: 1,… → none"
      controllers.1.states.orders-0: "absent → {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 1, version:…"
      controlChannels.broker1>broker2: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000018, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000018…"
      controlChannels.broker1>broker3: "+ {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000019, cont…"
      controlChannels.broker1>broker1: "+ {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000017, partit…  + {kind: UpdateMetadata, controllerEpoch: 1, brokerEpoch: 1000017…"
  - action: HandleLeaderAndIsr # 31
    choice: { broker: 2, controller: 1 }
    changes:
      replicas.2/orders-0.topicId: 1 → 2
      replicas.2/orders-0.inUse: false → true
      replicas.2/orders-0.leader: none → 1
      replicas.2/orders-0.leaderEpoch: -1 → 0
      replicas.2/orders-0.partitionEpoch: -1 → 0
      replicas.2/orders-0.replicas: "[] → [1, 2]"
      replicas.2/orders-0.fetcher: "none → {state: fetching, awaiting: true}"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 0, lastFet…"
      controlChannels.broker1>broker2: "− {kind: LeaderAndIsr, controllerEpoch: 1, brokerEpoch: 1000018, partit…"
