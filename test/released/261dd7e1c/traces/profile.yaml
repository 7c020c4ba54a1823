# Violated: A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk, with more faults than the partition tolerates
# The trace has 7 steps.
# See it happen: npm run -s quorate -- replay t3/acknowledged-records-survive.yaml

property: acknowledged-records-survive
says: A record acknowledged with acks=all is in the log of every later leader, unless an in-sync replica lost it on disk, with more faults than the partition tolerates
model: cluster
scenario: scenario.yaml
baseline: defaults-2026
config:
  zookeeper: { servers: 1, zxidGaps: refused }
  kafka: { brokers: 2, topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, exists: true } },
    profile: kafka-0.10, truncation: highWatermark, becomeFollower: otherLeader, fetchResponseEpoch: ignored,
    highWatermarkBelowMinIsr: moves, lowerMinIsr: atNextChange, isrExpansion: highWatermark,
    minInsyncReplicasLimit: asConfigured, ineligibleReplicas: accepted, retention: belowLogEnd, segmentFlush: fileOnly,
    highWatermarkBelowLogStart: kept, uncleanElection: "on", consumerValidation: none, latestOffset: anyTime,
    metadataEpoch: ignored, metadataRecovery: none, snapshotBatches: last, producerState: refused,
    fetcherFailure: allOfLeader, isrShrink: silent, topicIds: "off", lastSeenEpoch: always, isrChange: zooKeeper,
    isrWriteLock: held, controllerWriteFencing: "off", bounceDetection: "off", brokerChanges: together,
    failoverReplicas: kept, uncleanElectionEnabled: waits, offlineIsr: emptiedIfUnclean,
    brokerEpochInControlRequests: "off", waitingAtStoppedReplica: unanswered, stopReplicaEpoch: none,
    vanishedRegistration: failed, formerRegistration: refused, clusterId: ignored, shutdownLookup: zooKeeper,
    diskFailure: stopsBroker, authenticationFailure: noSession, interruptedResignation: barsBroker, deletionHold: kept,
    topicExpansion: written, expansionInDeletion: ignored, statelessReplicas: stuck, configInLogCreation: missed,
    runningReassignment: final, reassignmentEpoch: forgotten, addedReassignment: started, failedReassignment: forgotten,
    rebalanceInReassignment: pauses, resignation: keepsReassignments, deletionInReassignment: starts,
    requestAfterDeletion: kept, reassignmentInDeletion: resumed, leaderlessReassignment: waits }
  start: settled
  prompt: [ clients, zookeeper, control, checkpoints, fetches ]
  budgets: { sessionExpiries: 0, cuts: 0, slowFollowers: 0, records: 1, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: exhaustive, states: 1933, depth: 8, shortest: true }
where: { partition: orders-0, offset: 0, record: 1, broker: 2, leaderEpoch: 2 }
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
      budgets.brokerCrashes: 2 → 1
      brokers.2.status: up → crashed
      brokers.2.brokerEpoch: 1000017 → none
      brokers.2.registeredSession: 1000015 → none
      brokers.2.controllerEpoch: 1 → 0
      brokers.2.activeController: 1 → none
      brokers.2.checkpoints: true → false
      brokers.2.minInsyncReplicas: "{orders: 1} → {}"
      metadata.2.controller: 1 → none
      metadata.2.brokers: "[1, 2] → []"
      metadata.2.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 0} → absent"
      replicas.2/orders-0.inUse: true → false
      replicas.2/orders-0.leader: 1 → none
      replicas.2/orders-0.leaderEpoch: 0 → -1
      replicas.2/orders-0.partitionEpoch: 0 → -1
      replicas.2/orders-0.replicas: "[1, 2] → []"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      fetchChannels.broker2>broker1: "− {kind: Fetch, partition: orders-0, offset: 0, leaderEpoch: none, last…"
  - action: ExpireLostSession # 2
    choice: { client: broker2 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.snapshot.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1, 2] → [1]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000021
      servers.1.snapshot.sessions.1000015: "{client: broker2} → absent"
      servers.1.snapshotZxid: 1000019 → 1000021
      servers.1.tree.nodes./brokers/ids.pzxid: 1000017 → 1000020
      servers.1.tree.nodes./brokers/ids/2: "{data: {broker: 2}, version: 0, czxid: 1000017, mzxid: 1000017, pzxid… → absent"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1, 2] → [1]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 0 → 1
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000019 → 1000021
      servers.1.tree.sessions.1000015: "{client: broker2} → absent"
      servers.1.lastProcessed: 1000019 → 1000021
      zkClients.broker1.lastZxidSeen: 1000019 → 1000021
      zkClients.broker1.watches.child:/brokers/ids: 1000017 → 1000020
      metadata.1.brokers: "[1, 2] → [1]"
      metadata.1.partitions.orders-0.leaderEpoch: 0 → 1
      replicas.1/orders-0.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 1, startOffset: 0}]"
      replicas.1/orders-0.leaderEpoch: 0 → 1
      replicas.1/orders-0.partitionEpoch: 0 → 1
      replicas.1/orders-0.leadership.isr: "[1, 2] → [1]"
      controllers.1.live: "{1: 1000016, 2: 1000017} → {1: 1000016}"
      controllers.1.states.orders-0.isr: "[1, 2] → [1]"
      controllers.1.states.orders-0.leaderEpoch: 0 → 1
      controllers.1.states.orders-0.version: 0 → 1
      history.zkCompacted: 1000019 → 1000021
  - action: RestartBroker # 3
    choice: { broker: 2 }
    changes:
      zkClients.broker2.alive: false → true
      brokers.2.status: crashed → up
  - action: Produce # 4
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      replicas.1/orders-0.log: "[] → [{epoch: 1, value: 1}]"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      counters.records: 0 → 1
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: CrashBroker # 5
    choice: { broker: 1 }
    changes:
      servers.1.connections.broker1: "{session: 1000014, dataWatches: [/brokers/topics/orders, /controller]… → absent"
      zkClients.broker1.alive: true → false
      zkClients.broker1.phase: connected → disconnected
      zkClients.broker1.server: 1 → none
      zkClients.broker1.session: 1000014 → none
      zkClients.broker1.lastZxidSeen: 1000021 → 0
      zkClients.broker1.watches.child:/config/changes: 1000008 → absent
      zkClients.broker1.watches.data:/controller: 1000018 → absent
      zkClients.broker1.watches.child:/brokers/topics: 1000012 → absent
      zkClients.broker1.watches.data:/brokers/topics/orders: 1000012 → absent
      zkClients.broker1.watches.child:/isr_change_notification: 1000009 → absent
      zkClients.broker1.watches.child:/admin/delete_topics: 1000005 → absent
      zkClients.broker1.watches.child:/brokers/ids: 1000020 → absent
      budgets.brokerCrashes: 1 → 0
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1000016 → none
      brokers.1.registeredSession: 1000014 → none
      brokers.1.controllerEpoch: 1 → 0
      brokers.1.activeController: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.controller: 1 → none
      metadata.1.brokers: "[1] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1, 2] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 1, isr: [1], pending: none, startOffset: 0, followe… → none"
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: none, starting: {}, live… → none"
  - action: ExpireLostSession # 6
    choice: { client: broker1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000018 → 1000022
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000020 → 1000022
      servers.1.snapshot.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.snapshot.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.snapshot.sessions: "{1000014: {client: broker1}} → {}"
      servers.1.snapshotZxid: 1000021 → 1000022
      servers.1.tree.nodes./.pzxid: 1000018 → 1000022
      servers.1.tree.nodes./brokers/ids.pzxid: 1000020 → 1000022
      servers.1.tree.nodes./brokers/ids/1: "{data: {broker: 1}, version: 0, czxid: 1000016, mzxid: 1000016, pzxid… → absent"
      servers.1.tree.nodes./controller: "{data: {broker: 1}, version: 0, czxid: 1000018, mzxid: 1000018, pzxid… → absent"
      servers.1.tree.sessions: "{1000014: {client: broker1}} → {}"
      servers.1.lastProcessed: 1000021 → 1000022
      history.zkCompacted: 1000021 → 1000022
  - action: ConnectToZooKeeper # 7
    choice: { broker: 2, server: 1 }
    changes:
      servers.1.snapshot.nodes./.pzxid: 1000022 → 1000025
      servers.1.snapshot.nodes./.creates: 6 → 7
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000022 → 1000024
      servers.1.snapshot.nodes./brokers/ids.creates: 2 → 3
      servers.1.snapshot.nodes./controller_epoch.data: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.version: 1 → 2
      servers.1.snapshot.nodes./controller_epoch.mzxid: 1000018 → 1000025
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leader: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1] → [2]"
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.snapshot.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000026
      servers.1.snapshot.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.snapshot.nodes./controller: "absent → {data: {broker: 2}, version: 0, czxid: 1000025, mzxid: 1000025, pzxid…"
      servers.1.snapshot.sessions: "{} → {1000023: {client: broker2}}"
      servers.1.snapshotZxid: 1000022 → 1000026
      servers.1.tree.nodes./.pzxid: 1000022 → 1000025
      servers.1.tree.nodes./.creates: 6 → 7
      servers.1.tree.nodes./brokers/ids.pzxid: 1000022 → 1000024
      servers.1.tree.nodes./brokers/ids.creates: 2 → 3
      servers.1.tree.nodes./controller_epoch.data: 1 → 2
      servers.1.tree.nodes./controller_epoch.version: 1 → 2
      servers.1.tree.nodes./controller_epoch.mzxid: 1000018 → 1000025
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leader: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.isr: "[1] → [2]"
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.leaderEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.data.controllerEpoch: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.version: 1 → 2
      servers.1.tree.nodes./brokers/topics/orders/partitions/0/state.mzxid: 1000021 → 1000026
      servers.1.tree.nodes./brokers/ids/2: "absent → {data: {broker: 2}, version: 0, czxid: 1000024, mzxid: 1000024, pzxid…"
      servers.1.tree.nodes./controller: "absent → {data: {broker: 2}, version: 0, czxid: 1000025, mzxid: 1000025, pzxid…"
      servers.1.tree.sessions: "{} → {1000023: {client: broker2}}"
      servers.1.lastProcessed: 1000022 → 1000026
      servers.1.connections.broker2: "absent → {session: 1000023, dataWatches: [/brokers/topics/orders, /controller]…"
      zkClients.broker2.phase: disconnected → connected
      zkClients.broker2.server: none → 1
      zkClients.broker2.session: none → 1000023
      zkClients.broker2.lastZxidSeen: 0 → 1000026
      zkClients.broker2.watches.child:/config/changes: absent → 1000008
      …: and 26 more
