# Violated: A deleted topic stays deleted, and a new topic of the same name has none of its records. Wrong here: a deletion does not wait for dead brokers, and topics have no id
# The trace has 7 steps.
# See it happen: quorate replay traces/cluster/deleted-topics-stay-deleted-2.yaml

format: quorate-trace/2
property: deleted-topics-stay-deleted
says: "A deleted topic stays deleted, and a new topic of the same name has none of its records. Wrong here: a deletion does not wait for dead brokers, and topics have no id"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    topicIds: "off", topicDeletion: liveReplicas }
  start: settled
  inFlight: kept
  prompt: [ clients, zookeeper, control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 1, configsAltered: 0,
    preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "200:0:0", runs: 701, steps: 6721, shrunkFrom: 9, shortest: true }
where: { replica: 1/orders-0, topicId: 2, record: 1, producedTo: [ 1 ] }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      replicas.{1/orders-0,2/orders-0}.log: "[] → [{epoch: 0, value: 1}]"
      replicas.1/orders-0.epochs: "[] → [{epoch: 0, startOffset: 0}]"
      replicas.{1/orders-0,2/orders-0}.highWatermark: 0 → 1
      replicas.2/orders-0.leadership.followers.1: 0 → 1
      checkpoints.{1,2}.orders-0: 0 → 1
      fetchChannels.broker1>broker2.0.offset: 0 → 1
      fetchChannels.broker1>broker2.0.lastFetchedEpoch: none → 0
      counters.records: 0 → 1
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: CrashBroker # 2
    choice: { broker: 1 }
    changes:
      servers.1.connections.broker1: "{session: 1000014, dataWatches: [/brokers/topics/orders, /controller]… → absent"
      zkClients.broker1.alive: true → false
      zkClients.broker1.phase: connected → disconnected
      zkClients.broker1.server: 1 → none
      zkClients.broker1.session: 1000014 → none
      zkClients.broker1.lastZxidSeen: 1000019 → 0
      zkClients.broker1.watches.child:/config/changes: 1000008 → absent
      zkClients.broker1.watches.data:/controller: 1000018 → absent
      zkClients.broker1.watches.child:/brokers/ids: 1000017 → absent
      zkClients.broker1.watches.child:/brokers/topics: 1000012 → absent
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → absent
      zkClients.broker1.watches.child:/isr_change_notification: 1000009 → absent
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1000016 → none
      brokers.1.registeredSession: 1000014 → none
      brokers.1.controllerEpoch: 1 → 0
      brokers.1.activeController: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.controller: 1 → none
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 2 → none
      replicas.1/orders-0.leaderEpoch: 0 → -1
      replicas.1/orders-0.partitionEpoch: 0 → -1
      replicas.1/orders-0.replicas: "[2, 1] → []"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 0, lastFet…"
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: none, starting: {}, live… → none"
  - action: ExpireLostSession # 3
    choice: { client: broker1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.snapshot.nodes./controller.data.broker: 1 → 2
      servers.1.snapshot.nodes./controller.czxid: 1000018 → 1000021
      servers.1.snapshot.nodes./controller.mzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./controller.pzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./controller.ephemeralOwner: 1000014 → 1000015
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000022
      servers.1.snapshot.sessions.1000014: "{client: broker1} → absent"
      servers.1.snapshotZxid: 1000019 → 1000022
      servers.1.tree.nodes./.pzxid: 1000018 → 1000021
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000018 → 1000021
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.tree.nodes./controller.data.broker: 1 → 2
      servers.1.tree.nodes./controller.czxid: 1000018 → 1000021
      servers.1.tree.nodes./controller.mzxid: 1000018 → 1000021
      servers.1.tree.nodes./controller.pzxid: 1000018 → 1000021
      servers.1.tree.nodes./controller.ephemeralOwner: 1000014 → 1000015
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000022
      servers.1.tree.sessions.1000014: "{client: broker1} → absent"
      servers.1.lastProcessed: 1000019 → 1000022
      servers.1.connections.broker2.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker2.childWatches: "[/config/changes] → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      …: and 19 more
  - action: DeleteTopic # 4
    choice: { broker: 2, topic: orders }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000012 → 1000024
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000005 → 1000024
      servers.1.snapshot.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.snapshot.nodes./config/topics.pzxid: 1000011 → 1000024
      servers.1.snapshot.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: 2, isr: [2], leaderEpoch: 1, controllerEpoch: 2}, ver… → absent"
      servers.1.snapshotZxid: 1000022 → 1000024
      servers.1.tree.nodes./brokers/topics.pzxid: 1000012 → 1000024
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000005 → 1000024
      servers.1.tree.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.tree.nodes./config/topics.pzxid: 1000011 → 1000024
      servers.1.tree.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.tree.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[2, 1]]}, version: 0, czxid: 1000012… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: 2, isr: [2], leaderEpoch: 1, controllerEpoch: 2}, ver… → absent"
      servers.1.lastProcessed: 1000022 → 1000024
      servers.1.connections.broker2.dataWatches: − /brokers/topics/orders
      zkClients.broker2.lastZxidSeen: 1000022 → 1000024
      zkClients.broker2.watches.child:/brokers/topics: 1000012 → 1000024
      zkClients.broker2.watches.data:/brokers/topics/orders: 1000012 → absent
      zkClients.broker2.watches.child:/admin/delete_topics: 1000005 → 1000024
      budgets.topicsDeleted: 1 → 0
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 1} → absent"
      replicas.2/orders-0: "{topicId: 1, log: [{epoch: 0, value: 1}], logStart: 0, epochs: [{epoc… → none"
      controllers.2.topics.orders: "{topicId: 1, assignment: [[2, 1]], version: 0} → absent"
      controllers.2.states.orders-0: "{leader: 2, isr: [2], leaderEpoch: 1, controllerEpoch: 2, version: 1} → absent"
      history.zkCompacted: 1000022 → 1000024
      history.deletedTopicIds: "[] → [1]"
  - action: RestartBroker # 5
    choice: { broker: 1 }
    changes:
      zkClients.broker1.alive: false → true
      brokers.1.status: crashed → up
  - action: ConnectToZooKeeper # 6
    choice: { broker: 1, server: 1 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000020 → 1000026
      servers.1.snapshot.nodes./brokers/ids.creates: 2 → 3
      servers.1.snapshot.nodes./brokers/ids/1: "absent → {data: {broker: 1}, version: 0, czxid: 1000026, mzxid: 1000026, pzxid…"
      servers.1.snapshot.sessions.1000025: "absent → {client: broker1}"
      servers.1.snapshotZxid: 1000024 → 1000026
      servers.1.tree.nodes./brokers/ids.pzxid: 1000020 → 1000026
      servers.1.tree.nodes./brokers/ids.creates: 2 → 3
      servers.1.tree.nodes./brokers/ids/1: "absent → {data: {broker: 1}, version: 0, czxid: 1000026, mzxid: 1000026, pzxid…"
      servers.1.tree.sessions.1000025: "absent → {client: broker1}"
      servers.1.lastProcessed: 1000024 → 1000026
      servers.1.connections.broker1: "absent → {session: 1000025, dataWatches: [/controller], childWatches: [/config…"
      zkClients.broker1.phase: disconnected → connected
      zkClients.broker1.server: none → 1
      zkClients.broker1.session: none → 1000025
      zkClients.broker1.lastZxidSeen: 0 → 1000026
      zkClients.broker1.watches.child:/config/changes: absent → 1000008
      zkClients.broker1.watches.data:/controller: absent → 1000021
      zkClients.broker2.lastZxidSeen: 1000024 → 1000026
      zkClients.broker2.watches.child:/brokers/ids: 1000020 → 1000026
      brokers.1.brokerEpoch: none → 1000026
      brokers.1.registeredSession: none → 1000025
      brokers.1.controllerEpoch: 0 → 2
      brokers.1.activeController: none → 2
      metadata.1.controller: none → 2
      metadata.1.brokers: "[] → [1, 2]"
      metadata.2.brokers: "[2] → [1, 2]"
      controllers.2.live: "{2: 1000017} → {1: 1000026, 2: 1000017}"
      history.zkCompacted: 1000024 → 1000026
  - action: CreateTopic # 7
    choice: { broker: 2, topic: orders, startIndex: 0 }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000024 → 1000027
      servers.1.snapshot.nodes./brokers/topics.creates: 1 → 2
      servers.1.snapshot.nodes./config/topics.pzxid: 1000024 → 1000027
      servers.1.snapshot.nodes./config/topics.creates: 1 → 2
      servers.1.snapshot.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000027, mzxid: 100…"
      servers.1.snapshot.nodes./brokers/topics/orders: "absent → {data: {topicId: 2, assignment: [[1, 2]]}, version: 0, czxid: 1000027…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000027, mzxid: 1000027, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000028, mzxid: 1000028, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 2}, …"
      servers.1.snapshotZxid: 1000026 → 1000028
      servers.1.tree.nodes./brokers/topics.pzxid: 1000024 → 1000027
      servers.1.tree.nodes./brokers/topics.creates: 1 → 2
      servers.1.tree.nodes./config/topics.pzxid: 1000024 → 1000027
      servers.1.tree.nodes./config/topics.creates: 1 → 2
      servers.1.tree.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000027, mzxid: 100…"
      servers.1.tree.nodes./brokers/topics/orders: "absent → {data: {topicId: 2, assignment: [[1, 2]]}, version: 0, czxid: 1000027…"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000027, mzxid: 1000027, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000028, mzxid: 1000028, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 2}, …"
      servers.1.lastProcessed: 1000026 → 1000028
      servers.1.connections.broker2.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      zkClients.broker2.lastZxidSeen: 1000026 → 1000028
      zkClients.broker2.watches.child:/brokers/topics: 1000024 → 1000027
      zkClients.broker2.watches.data:/brokers/topics/orders: absent → 1000027
      budgets.topicsCreated: 1 → 0
      brokers.1.checkpoints: false → true
      metadata.{1,2}.partitions.orders-0: "absent → {topicId: 2, leader: 1, leaderEpoch: 0}"
      replicas.1/orders-0.topicId: 1 → 2
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: -1 → 0
      replicas.1/orders-0.partitionEpoch: -1 → 0
      replicas.1/orders-0.replicas: "[] → [1, 2]"
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 2, isr: [1, 2], pending: none, startOffset: 1, foll…"
      replicas.2/orders-0: "none → {topicId: 2, log: [{epoch: 0, value: 1}], logStart: 0, epochs: [{epoc…"
      fetchChannels.broker2>broker1: "+ {kind: Fetch, partition: orders-0, offset: 1, leaderEpoch: 0, lastFet…"
      counters.topicIds: 1 → 2
      controllers.2.topics.orders: "absent → {topicId: 2, assignment: [[1, 2]], version: 0}"
      controllers.2.states.orders-0: "absent → {leader: 1, isr: [1, 2], leaderEpoch: 0, controllerEpoch: 2, version:…"
      …: and 1 more
