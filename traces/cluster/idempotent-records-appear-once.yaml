# Violated: Below a leader's high watermark, every record is stored once, and an idempotent producer's records are in send order, unless an in-sync replica lost data on disk. Wrong here: a leader treats a duplicate batch as a sequence gap, so the producer renumbers the batch
# The trace has 13 steps.
# See it happen: quorate replay traces/cluster/idempotent-records-appear-once.yaml

format: quorate-trace/2
property: idempotent-records-appear-once
says: "Below a leader's high watermark, every record is stored once, and an idempotent producer's records are in send order, unless an in-sync replica lost data on disk. Wrong here: a leader treats a duplicate batch as a sequence gap, so the producer renumbers the batch"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    producer: idempotent, duplicateSequence: outOfOrder }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 1, brokerCrashes: 0, slowFollowers: 0, records: 1, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "47:0:0", runs: 144, steps: 1513, shrunkFrom: 16, shortest: true }
where: { partition: orders-0, broker: 1, record: 1, offsets: [ 0, 1 ] }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 1, acks: all, stamp: {id: client1, epoch…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clients.client1.numbering.partitions: "{} → {orders-0: {epoch: 0, next: 1}}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      counters.records: 0 → 1
  - action: HandleProduce # 2
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 0, value: 1, producer: {id: client1, epoch: 0, sequence: 0}}"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: CutLink # 3
    choice: { from: broker1, to: client1, inFlight: kept }
    changes:
      links.broker1>client1: true → false
      budgets.cuts: 1 → 0
  - action: RequestTimesOut # 4
    choice: { client: 1, role: producer }
    changes:
      clients.client1.stale: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.broker1>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
  - action: HealLink # 5
    choice: { from: broker1, to: client1 }
    changes:
      links.broker1>client1: false → true
  - action: RequestMetadata # 6
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 1}"
      clientChannels.client1>broker1: "[] → [{kind: Metadata}]"
  - action: HandleMetadata # 7
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
      clientChannels.client1>broker1: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 8
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.stale: true → false
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 1} → none"
      clientChannels.broker1>client1: "− {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
  - action: RetryProduce # 9
    choice: { client: 1 }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 10
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: OUT_OF_…"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduceResponse # 11
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.pipeline.batches.0.stamp.epoch: 0 → 1
      clients.client1.pipeline.batches.0.renumbered: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clients.client1.numbering.epoch: 0 → 1
      clients.client1.numbering.partitions.orders-0.epoch: 0 → 1
      clientChannels.broker1>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: OUT_OF_…"
  - action: RetryProduce # 12
    choice: { client: 1 }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 13
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 0, value: 1, producer: {id: client1, epoch: 1, sequence: 0}}"
      replicas.1/orders-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 1 → 2
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 1}"
