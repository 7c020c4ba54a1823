# Violated: If nothing else has happened, a controlled shutdown first moves each of the broker's leaderships to another in-sync replica. Wrong here: a broker shuts down without asking the controller
# The trace has 1 step.
# See it happen: quorate replay traces/cluster/orderly-stops-hand-over.yaml

format: quorate-trace/2
property: orderly-stops-hand-over
says: "If nothing else has happened, a controlled shutdown first moves each of the broker's leaderships to another in-sync replica. Wrong here: a broker shuts down without asking the controller"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    lowerMinIsr: atNextChange, shutdownRequest: skipped, deletionInReassignment: starts,
    reassignmentInDeletion: resumed, leaderlessReassignment: waits, endAtElection: missed }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, controlledShutdowns: 1, slowFollowers: 0, records: 0,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "2:0:0", runs: 3, steps: 1, shrunkFrom: 1, shortest: true }
where: { partition: orders-0, broker: 2, isr: [ 2, 1 ] }
steps:
  - action: ShutDownBroker # 1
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
      budgets.controlledShutdowns: 1 → 0
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 1000018 → none
      brokers.2.registeredSession: 1000015 → none
      brokers.2.controllerEpoch: 1 → 0
      brokers.2.activeController: 1 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.controller: 1 → none
      metadata.2.brokers: "[1, 2, 3] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 0} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 2 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 0 → -1
      replicas.2/orders-0.replicas: "[2, 1] → []"
      replicas.2/orders-0.leadership: "{controllerEpoch: 1, isr: [2, 1], pending: none, startOffset: 0, foll… → none"
      fetchChannels.broker1>broker2: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: 0, lastFet…"
