# KAFKA-1211, KIP-101: until 0.11 a follower truncated its log to its own high watermark when it began to follow, and so
# could throw away a record that had been acknowledged. `--set kafka.truncation=kip101` is the first fix, and
# `--set kafka.truncation=fetch` the current rule.
model: cluster
about: Followers truncate to their own high watermark, as before KIP-101

config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    truncation: highWatermark
    topics:
      orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 }
  # Messages between replicas can be delayed; all others arrive as soon as they are sent, so that every state can be searched.
  prompt: [clients, zookeeper, control, checkpoints]
  # One record, and one election that keeps the ISR, are enough. Nothing needs to fail.
  budgets:
    records: 1
    preferredElections: 1
    serverCrashes: 0
    brokerCrashes: 0
    sessionExpiries: 0
    cuts: 0
    slowFollowers: 0
    controllerMoves: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0

properties:
  - acknowledged-records-survive
  - in-sync-replicas-hold-acknowledged-records

# This cluster has weak settings. Remove a line to see the loss that it accepts.
allowedLosses:
  weakAcks: [affected]

run: { engine: exhaustive }
