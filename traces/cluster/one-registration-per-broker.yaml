# Violated: A broker stays registered under its ID as long as it keeps its session. Wrong here: a second broker takes over a registered id
# The trace has 1 step.
# See it happen: quorate replay traces/cluster/one-registration-per-broker.yaml

format: quorate-trace/2
property: one-registration-per-broker
says: "A broker stays registered under its ID as long as it keeps its session. Wrong here: a second broker takes over a registered id"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: {
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    brokerRegistration: overwrite }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0, secondBrokers: 1 }
found: { by: random, seed: 1, path: "2:0:0", runs: 3, steps: 1, shrunkFrom: 1, shortest: true }
where: { broker: 1, session: 1000014, registeredTo: null }
steps:
  - action: StartSecondBroker # 1
    choice: { broker: 1 }
    changes:
      servers.1.snapshot.nodes./brokers/ids.pzxid: 1000019 → 1000023
      servers.1.snapshot.nodes./brokers/ids.creates: 3 → 4
      servers.1.snapshot.nodes./brokers/ids/1.czxid: 1000017 → 1000023
      servers.1.snapshot.nodes./brokers/ids/1.mzxid: 1000017 → 1000023
      servers.1.snapshot.nodes./brokers/ids/1.pzxid: 1000017 → 1000023
      servers.1.snapshot.nodes./brokers/ids/1.ephemeralOwner: 1000014 → none
      servers.1.snapshotZxid: 1000021 → 1000023
      servers.1.tree.nodes./brokers/ids.pzxid: 1000019 → 1000023
      servers.1.tree.nodes./brokers/ids.creates: 3 → 4
      servers.1.tree.nodes./brokers/ids/1.czxid: 1000017 → 1000023
      servers.1.tree.nodes./brokers/ids/1.mzxid: 1000017 → 1000023
      servers.1.tree.nodes./brokers/ids/1.pzxid: 1000017 → 1000023
      servers.1.tree.nodes./brokers/ids/1.ephemeralOwner: 1000014 → none
      servers.1.lastProcessed: 1000021 → 1000023
      servers.1.connections.broker1.childWatches: "[/admin/delete_topics, /brokers/ids, /brokers/topics, /config/changes… → [/admin/delete_topics, /brokers/topics, /config/changes, /isr_change_…"
      zkChannels.zk1>broker1: "+ {kind: WatchEvent, event: {type: NodeChildrenChanged, path: /brokers/…"
      budgets.secondBrokers: 1 → 0
      history.zkCompacted: 1000021 → 1000023
