# stuck-deletion: After a topic was deleted during a reassignment, the deletion of the next topic of that name never starts.
# 1. The leader of a partition fails, and the partition is moved to another broker.
# 2. The topic is deleted. The deletion waits for the reassignment, until the old leader returns. The controller then removes the topic, but still counts its partition as being reassigned.
# 3. A topic of the same name is created and deleted. This deletion waits for a reassignment that does not exist.
# Fixed: Kafka 4.0 has no ZooKeeper. With `proceeds` the controller gives up the reassignment, and deletes the topic.
#
# Broken: stuck-deletion: After a topic was deleted during a reassignment, the deletion of the next topic of that name never starts.
# by 8 steps.
# See it happen: quorate replay traces/bugs/stuck-deletion.yaml

property: deletions-complete
says: "stuck-deletion: After a topic was deleted during a reassignment, the deletion of the next topic of that name never starts."
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    strayReplicas: deleted, deletionInReassignment: waitsForStart, leaderlessReassignment: waits,
    endAtElection: missed }
  start: settled
  inFlight: kept
  prompt: [ clients, zookeeper, control, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsDeleted: 2,
    configsAltered: 0, preferredElections: 0, reassignments: 1, serverCrashes: 0, controllerMoves: 0 }
found: { by: exhaustive, states: 1301, depth: 9, shortest: true }
where: { what: a deletion that is not completed, topic: orders }
steps:
  - action: CrashBroker # 1
    choice: { broker: 2 }
    changes:
      servers.1.connections.broker2: "{session: 1000015, dataWatches: [/controller], childWatches: [/config… → absent"
      zkClients.broker2.alive: true → false
      zkClients.broker2.phase: connected → disconnected
      zkClients.broker2.server: 1 → none
      zkClients.broker2.session: 1000015 → none
      zkClients.broker2.lastZxidSeen: 1000018 → 0
      zkClients.broker2.watches.child:/config/changes: 1000008 → absent
      zkClients.broker2.watches.data:/controller: 1000018 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 1000017 → none
      brokers.2.registeredSession: 1000015 → none
      brokers.2.controllerEpoch: 1 → 0
      brokers.2.activeController: 1 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.controller: 1 → none
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 0 → -1
      replicas.2/orders-0.replicas: "[2] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2], pending: none, startOffset: 0, followe… → none"
  - action: ExpireLostSession # 2
    choice: { client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.snapshot.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → none
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000021
      servers.1.snapshot.sessions.1000015: "{client: broker2} → absent"
      servers.1.snapshotZxid: 1000019 → 1000021
      servers.1.tree.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 2 → none
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000021
      servers.1.tree.sessions.1000015: "{client: broker2} → absent"
      servers.1.lastProcessed: 1000019 → 1000021
      zkClients.broker1.lastZxidSeen: 1000019 → 1000021
      zkClients.broker1.watches.child:/brokers/ids: 1000017 → 1000020
      metadata.1.brokers: "[1, 2] → [1]"
      metadata.1.partitions.orders-0.leader: 2 → none
      metadata.1.partitions.orders-0.leaderEpoch: 0 → 1
      controllers.1.live: "{1: 1000016, 2: 1000017} → {1: 1000016}"
      controllers.1.states.orders-0.leader: 2 → none
      controllers.1.states.orders-0.leaderEpoch: 0 → 1
      controllers.1.states.orders-0.version: 0 → 1
      history.zkCompacted: 1000019 → 1000021
  - action: ReassignReplica # 3
    choice: { broker: 1, partition: orders-0, from: 2, to: 1 }
    changes:
      servers.1.snapshot.nodes./brokers/topics/orders.data.assignment: "[[2]] → [[1, 2]]"
      servers.1.snapshot.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      servers.1.snapshot.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders.mzxid: 1000012 → 1000022
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.snapshotZxid: 1000021 → 1000023
      servers.1.tree.nodes./brokers/topics/orders.data.assignment: "[[2]] → [[1, 2]]"
      servers.1.tree.nodes./brokers/topics/orders.data.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      servers.1.tree.nodes./brokers/topics/orders.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders.mzxid: 1000012 → 1000022
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000023
      servers.1.lastProcessed: 1000021 → 1000023
      zkClients.broker1.lastZxidSeen: 1000021 → 1000023
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → 1000022
      budgets.reassignments: 1 → 0
      brokers.1.checkpoints: false → true
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0: "none → {topicId: 1, log: [], logStart: 0, epochs: [], inUse: true, highWater…"
      checkpoints.1: "{} → {orders-0: 0}"
      controllers.1.topics.orders.assignment: "[[2]] → [[1, 2]]"
      controllers.1.topics.orders.version: 0 → 1
      controllers.1.topics.orders.reassignments: "absent → {0: {adding: [1], removing: [2]}}"
      controllers.1.states.orders-0.leaderEpoch: 1 → 2
      controllers.1.states.orders-0.version: 1 → 2
      controllers.1.reassignments: "{} → {orders-0: {kind: waiting}}"
      controllers.1.unelected: "absent → {orders-0: offline}"
      history.zkCompacted: 1000021 → 1000023
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1]], added: [1]}"
  - action: DeleteTopic # 4
    choice: { broker: 1, topic: orders }
    changes:
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000005 → 1000024
      servers.1.snapshot.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.snapshot.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000024, mzxid: 1000024, pzxid: 10000…"
      servers.1.snapshotZxid: 1000023 → 1000024
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000005 → 1000024
      servers.1.tree.nodes./admin/delete_topics.creates: 0 → 1
      servers.1.tree.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000024, mzxid: 1000024, pzxid: 10000…"
      servers.1.lastProcessed: 1000023 → 1000024
      zkClients.broker1.lastZxidSeen: 1000023 → 1000024
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → 1000024
      budgets.topicsDeleted: 2 → 1
      controllers.1.deletions: "{} → {orders: none}"
      history.zkCompacted: 1000023 → 1000024
  - action: RestartBroker # 5
    choice: { broker: 2 }
    changes:
      zkClients.broker2.alive: false → true
      brokers.2.status: crashed → up
  - action: ConnectToZooKeeper # 6
    choice: { broker: 2, server: 1 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000020 → 1000026
      servers.1.snapshot.nodes./brokers/ids.creates: 2 → 3
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000012 → 1000027
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000024 → 1000027
      servers.1.snapshot.nodes./config/topics.pzxid: 1000011 → 1000027
      servers.1.snapshot.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[1, 2]], reassignments: {0: {adding:… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: none, isr: [2], leaderEpoch: 2, controllerEpoch: 1}, … → absent"
      servers.1.snapshot.nodes./admin/delete_topics/orders: "{data: none, version: 0, czxid: 1000024, mzxid: 1000024, pzxid: 10000… → absent"
      servers.1.snapshot.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000026, mzxid: 1000026, pzxid…"
      servers.1.snapshot.sessions.1000025: "absent → {client: broker2}"
      servers.1.snapshotZxid: 1000024 → 1000027
      servers.1.tree.nodes./brokers/ids.pzxid: 1000020 → 1000026
      servers.1.tree.nodes./brokers/ids.creates: 2 → 3
      servers.1.tree.nodes./brokers/topics.pzxid: 1000012 → 1000027
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000024 → 1000027
      servers.1.tree.nodes./config/topics.pzxid: 1000011 → 1000027
      servers.1.tree.nodes./config/topics/orders: "{data: {minInsyncReplicas: 1}, version: 0, czxid: 1000011, mzxid: 100… → absent"
      servers.1.tree.nodes./brokers/topics/orders: "{data: {topicId: 1, assignment: [[1, 2]], reassignments: {0: {adding:… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "{data: none, version: 0, czxid: 1000013, mzxid: 1000013, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "{data: none, version: 0, czxid: 1000019, mzxid: 1000019, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "{data: {leader: none, isr: [2], leaderEpoch: 2, controllerEpoch: 1}, … → absent"
      servers.1.tree.nodes./admin/delete_topics/orders: "{data: none, version: 0, czxid: 1000024, mzxid: 1000024, pzxid: 10000… → absent"
      servers.1.tree.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000026, mzxid: 1000026, pzxid…"
      servers.1.tree.sessions.1000025: "absent → {client: broker2}"
      servers.1.lastProcessed: 1000024 → 1000027
      servers.1.connections.broker1.dataWatches: − /brokers/topics/orders
      servers.1.connections.broker2: "absent → {session: 1000025, dataWatches: [/controller], childWatches: [/config…"
      zkClients.broker1.lastZxidSeen: 1000024 → 1000027
      zkClients.broker1.watches.child:/brokers/topics: 1000012 → 1000027
      zkClients.broker1.watches.child:/brokers/ids: 1000020 → 1000026
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000022 → absent
      zkClients.broker1.watches.child:/admin/delete_topics: 1000024 → 1000027
      zkClients.broker2.phase: disconnected → connected
      zkClients.broker2.server: none → 1
      zkClients.broker2.session: none → 1000025
      zkClients.broker2.lastZxidSeen: 0 → 1000026
      zkClients.broker2.watches.child:/config/changes: absent → 1000008
      …: and 21 more
  - action: CreateTopic # 7
    choice: { broker: 1, topic: orders, startIndex: 0 }
    changes:
      servers.1.snapshot.nodes./brokers/topics.pzxid: 1000027 → 1000028
      servers.1.snapshot.nodes./brokers/topics.creates: 1 → 2
      servers.1.snapshot.nodes./config/topics.pzxid: 1000027 → 1000028
      servers.1.snapshot.nodes./config/topics.creates: 1 → 2
      servers.1.snapshot.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000028, mzxid: 100…"
      servers.1.snapshot.nodes./brokers/topics/orders: "absent → {data: {topicId: 2, assignment: [[1]]}, version: 0, czxid: 1000028, m…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000028, mzxid: 1000028, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000029, mzxid: 1000029, pzxid: 10000…"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1}, ver…"
      servers.1.snapshotZxid: 1000027 → 1000029
      servers.1.tree.nodes./brokers/topics.pzxid: 1000027 → 1000028
      servers.1.tree.nodes./brokers/topics.creates: 1 → 2
      servers.1.tree.nodes./config/topics.pzxid: 1000027 → 1000028
      servers.1.tree.nodes./config/topics.creates: 1 → 2
      servers.1.tree.nodes./config/topics/orders: "absent → {data: {minInsyncReplicas: 1}, version: 0, czxid: 1000028, mzxid: 100…"
      servers.1.tree.nodes./brokers/topics/orders: "absent → {data: {topicId: 2, assignment: [[1]]}, version: 0, czxid: 1000028, m…"
      servers.1.tree.nodes./brokers/topics/orders/partitions: "absent → {data: none, version: 0, czxid: 1000028, mzxid: 1000028, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0: "absent → {data: none, version: 0, czxid: 1000029, mzxid: 1000029, pzxid: 10000…"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state: "absent → {data: {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1}, ver…"
      servers.1.lastProcessed: 1000027 → 1000029
      servers.1.connections.broker1.dataWatches: "[/controller] → [/brokers/topics/orders, /controller]"
      zkClients.broker1.lastZxidSeen: 1000027 → 1000029
      zkClients.broker1.watches.child:/brokers/topics: 1000027 → 1000028
      zkClients.broker1.watches.data:/brokers/topics/orders: absent → 1000028
      budgets.topicsCreated: 1 → 0
      metadata.{1,2}.partitions.orders-0: "absent → {topicId: 2, leader: 1, leaderEpoch: 0}"
      replicas.1/orders-0: "none → {topicId: 2, log: [], logStart: 0, epochs: [{epoch: 0, startOffset: 0…"
      counters.topicIds: 1 → 2
      controllers.1.topics.orders: "absent → {topicId: 2, assignment: [[1]], version: 0}"
      controllers.1.states.orders-0: "absent → {leader: 1, isr: [1], leaderEpoch: 0, controllerEpoch: 1, version: 0}"
      history.zkCompacted: 1000027 → 1000029
  - action: DeleteTopic # 8
    choice: { broker: 1, topic: orders }
    changes:
      servers.1.snapshot.nodes./admin/delete_topics.pzxid: 1000027 → 1000030
      servers.1.snapshot.nodes./admin/delete_topics.creates: 1 → 2
      servers.1.snapshot.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000030, mzxid: 1000030, pzxid: 10000…"
      servers.1.snapshotZxid: 1000029 → 1000030
      servers.1.tree.nodes./admin/delete_topics.pzxid: 1000027 → 1000030
      servers.1.tree.nodes./admin/delete_topics.creates: 1 → 2
      servers.1.tree.nodes./admin/delete_topics/orders: "absent → {data: none, version: 0, czxid: 1000030, mzxid: 1000030, pzxid: 10000…"
      servers.1.lastProcessed: 1000029 → 1000030
      zkClients.broker1.lastZxidSeen: 1000029 → 1000030
      zkClients.broker1.watches.child:/admin/delete_topics: 1000027 → 1000030
      budgets.topicsDeleted: 1 → 0
      controllers.1.deletions: "{} → {orders: none}"
      history.zkCompacted: 1000029 → 1000030
