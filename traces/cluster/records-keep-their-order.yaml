# Violated: Below a leader's high watermark, a single producer's records are in the order first sent, unless an in-sync replica lost data on disk. Duplicates and logs shortened by retention are exempt. Wrong here: a producer without idempotence has two requests in flight for one partition, and retries them
# The trace has 14 steps.
# See it happen: quorate replay traces/cluster/records-keep-their-order.yaml

format: quorate-trace/2
property: records-keep-their-order
says: "Below a leader's high watermark, a single producer's records are in the order first sent, unless an in-sync replica lost data on disk. Duplicates and logs shortened by retention are exempt. Wrong here: a producer without idempotence has two requests in flight for one partition, and retries them"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    producer: retries, acks: [ all ], produceRequests: 2, pipelining: true, consumer: idle }
  start: settled
  inFlight: kept
  prompt: [ zookeeper, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 2, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "9:0:0", runs: 275, steps: 2340, shrunkFrom: 15, shortest: true }
where: { partition: orders-0, broker: 1, record: 1, offset: 1, after: 2 }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 2 → 1
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 1, acks: all, stamp: none, renumbered: f…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all}"
      counters.records: 0 → 1
  - action: Produce # 2
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 2, acks: all, stamp: none, renumbered: f…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 2, acks: all}"
      counters.records: 1 → 2
  - action: CrashBroker # 3
    choice: { broker: 1 }
    changes:
      servers.1.connections.broker1: "{session: 1000014, dataWatches: [/brokers/topics/orders, /controller]… → absent"
      zkClients.broker1.alive: true → false
      zkClients.broker1.phase: connected → disconnected
      zkClients.broker1.server: 1 → none
      zkClients.broker1.session: 1000014 → none
      zkClients.broker1.lastZxidSeen: 1000017 → 0
      zkClients.broker1.watches.child:/config/changes: 1000008 → absent
      zkClients.broker1.watches.data:/controller: 1000016 → absent
      zkClients.broker1.watches.child:/brokers/ids: 1000015 → absent
      zkClients.broker1.watches.child:/brokers/topics: 1000012 → absent
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → absent
      zkClients.broker1.watches.child:/isr_change_notification: 1000009 → absent
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1000015 → none
      brokers.1.registeredSession: 1000014 → none
      brokers.1.controllerEpoch: 1 → 0
      brokers.1.activeController: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.controller: 1 → none
      metadata.1.brokers: "[1] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 0} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 0 → -1
      replicas.1/orders-0.partitionEpoch: 0 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 1, isr: [1], pending: none, startOffset: 0, followe… → none"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all}  − {kind: Produce, partition: orders-0, value: 2, acks: all}"
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: none, starting: {}, live… → none"
  - action: ConnectionTimesOut # 4
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.stale: false → true
      clients.client1.pipeline.batches: "− {partition: orders-0, value: 1, acks: all, stamp: none, renumbered: f…  + {partition: orders-0, value: 1, acks: all, stamp: none, renumbe…"
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}  − {kind: Produce, broker: 1, partition: orders-0, value: 2}"
  - action: ExpireLostSession # 5
    choice: { client: broker1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000016 → 1000018
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000015 → 1000018
      servers.1.snapshot.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000015, mzxid: 1000015, pzxid… → absent"
      servers.1.snapshot.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.snapshot.sessions: "{1000014: {client: broker1}} → {}"
      servers.1.snapshotZxid: 1000017 → 1000018
      servers.1.tree.nodes./.pzxid: 1000016 → 1000018
      servers.1.tree.nodes./brokers/ids.pzxid: 1000015 → 1000018
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000015, mzxid: 1000015, pzxid… → absent"
      servers.1.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.tree.sessions: "{1000014: {client: broker1}} → {}"
      servers.1.lastProcessed: 1000017 → 1000018
      history.zkCompacted: 1000017 → 1000018
  - action: RestartBroker # 6
    choice: { broker: 1 }
    changes:
      zkClients.broker1.alive: false → true
      brokers.1.status: crashed → up
  - action: ConnectToZooKeeper # 7
    choice: { broker: 1, server: 1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000018 → 1000021
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000018 → 1000020
      servers.1.snapshot.nodes./brokers/ids.creates: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000016 → 1000021
      servers.1.snapshot.nodes./brokers/ids/1: "absent → {data: {broker: 1}, version: 0, czxid: 1000020, mzxid: 1000020, pzxid…"
      servers.1.snapshot.nodes./controller: "absent → {data: {broker: 1}, version: 0, czxid: 1000021, mzxid: 1000021, pzxid…"
      servers.1.snapshot.sessions: "{} → {1000019: {client: broker1}}"
      servers.1.snapshotZxid: 1000018 → 1000021
      servers.1.tree.nodes./.pzxid: 1000018 → 1000021
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./brokers/ids.pzxid: 1000018 → 1000020
      servers.1.tree.nodes./brokers/ids.creates: 1 → 2
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000016 → 1000021
      servers.1.tree.nodes./brokers/ids/1: "absent → {data: {broker: 1}, version: 0, czxid: 1000020, mzxid: 1000020, pzxid…"
      servers.1.tree.nodes./controller: "absent → {data: {broker: 1}, version: 0, czxid: 1000021, mzxid: 1000021, pzxid…"
      servers.1.tree.sessions: "{} → {1000019: {client: broker1}}"
      servers.1.lastProcessed: 1000018 → 1000021
      servers.1.connections.broker1: "absent → {session: 1000019, dataWatches: [/brokers/topics/orders, /controller]…"
      zkClients.broker1.phase: disconnected → connected
      zkClients.broker1.server: none → 1
      zkClients.broker1.session: none → 1000019
      zkClients.broker1.lastZxidSeen: 0 → 1000021
      zkClients.broker1.watches.child:/config/changes: absent → 1000008
      zkClients.broker1.watches.data:/controller: absent → 1000021
      zkClients.broker1.watches.child:/brokers/ids: absent → 1000020
      zkClients.broker1.watches.child:/brokers/topics: absent → 1000012
      zkClients.broker1.watches.data:/brokers/topics/orders: absent → 1000012
      zkClients.broker1.watches.child:/isr_change_notification: absent → 1000009
      zkClients.broker1.watches.child:/admin/delete_topics: absent → 1000005
      brokers.1.brokerEpoch: none → 1000020
      brokers.1.registeredSession: none → 1000019
      brokers.1.controllerEpoch: 0 → 2
      brokers.1.activeController: none → 1
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      …: and 11 more
  - action: RequestMetadata # 8
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 1}"
      clientChannels.client1>broker1: "[] → [{kind: Metadata}]"
  - action: HandleMetadata # 9
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
      clientChannels.client1>broker1: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 10
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.stale: true → false
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 1} → none"
      clientChannels.broker1>client1: "− {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
  - action: RetryProduce # 11
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 2, acks: all}"
  - action: HandleProduce # 12
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "[] → [{epoch: 0, value: 2}]"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 2, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 2, acks: all}"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 2}]"
      history.origins: "{} → {2: [1]}"
  - action: RetryProduce # 13
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all}"
  - action: HandleProduce # 14
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 0, value: 1}"
      replicas.1/orders-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 1 → 2
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all}"
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 1}"
      history.origins: "{2: [1]} → {1: [1], 2: [1]}"
