# Violated: While faults last, a new client can eventually write to every partition with acks=all. Wrong here: min.insync.replicas is as large as the replication factor, and a broker is gone
# The trace has 1 step, and 3 after faults stop.
# See it happen: quorate replay traces/cluster/writes-go-on.yaml

format: quorate-trace/2
property: writes-go-on
says: "While faults last, a new client can eventually write to every partition with acks=all. Wrong here: min.insync.replicas is as large as the replication factor, and a broker is gone"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 1, exists: true } } }
  start: settled
  inFlight: kept
  prompt: [ clients, zookeeper, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, brokersRemoved: 1, serverCrashes: 0,
    controllerMoves: 0 }
found: { by: random, seed: 1, path: "0:0:0", runs: 1, steps: 4, shrunkFrom: 4 }
where: { partition: orders-0, leader: 2, isr: [ 2 ] }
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
      budgets.brokersRemoved: 1 → 0
      brokers.1.status: up → removed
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
healing:
  - action: ExpireLostSession # 1
    choice: { client: broker1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000020 → 1000023
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000020 → 1000023
      servers.1.snapshot.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.snapshot.nodes./controller.data.broker: 1 → 2
      servers.1.snapshot.nodes./controller.czxid: 1000020 → 1000023
      servers.1.snapshot.nodes./controller.mzxid: 1000020 → 1000023
      servers.1.snapshot.nodes./controller.pzxid: 1000020 → 1000023
      servers.1.snapshot.nodes./controller.ephemeralOwner: 1000014 → 1000015
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000024
      servers.1.snapshot.sessions.1000014: "{client: broker1} → absent"
      servers.1.snapshotZxid: 1000021 → 1000024
      servers.1.tree.nodes./.pzxid: 1000020 → 1000023
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./brokers/ids.pzxid: 1000019 → 1000022
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000020 → 1000023
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.tree.nodes./controller.data.broker: 1 → 2
      servers.1.tree.nodes./controller.czxid: 1000020 → 1000023
      servers.1.tree.nodes./controller.mzxid: 1000020 → 1000023
      servers.1.tree.nodes./controller.pzxid: 1000020 → 1000023
      servers.1.tree.nodes./controller.ephemeralOwner: 1000014 → 1000015
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[2, 1] → [2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000024
      servers.1.tree.sessions.1000014: "{client: broker1} → absent"
      servers.1.lastProcessed: 1000021 → 1000024
      servers.1.connections.broker2.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      servers.1.connections.broker2.childWatches: "[/config/changes] → [/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes…"
      …: and 18 more
  - action: Consume # 2
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.stale: false → true
  - action: RequestMetadata # 3
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.metadata.brokers: "[1, 2, 3] → [2, 3]"
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 0 → 1
      clients.client1.stale: true → false
