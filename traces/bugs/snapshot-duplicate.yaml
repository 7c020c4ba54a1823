# snapshot-duplicate: An idempotent producer's pipelined batches are stored again if they are retried at a leader that has restarted, because it remembers only the last one.
# 1. The leader appends two batches, and crashes before the producer gets a response.
# 2. It restarts and leads again. Its producer snapshot has only the second batch, so it rejects the retry of the first.
# 3. The producer bumps its epoch and renumbers both batches. The first is stored again, after the second.
# Fixed: No fix is known. In the model, a producer snapshot has the last five batches of each producer. That was not tried on Kafka.
#
# Violated: snapshot-duplicate: An idempotent producer's pipelined batches are stored again if they are retried at a leader that has restarted, because it remembers only the last one.
# The trace has 17 steps.
# See it happen: quorate replay traces/bugs/snapshot-duplicate.yaml

format: quorate-trace/2
property: idempotent-records-appear-once
says: "snapshot-duplicate: An idempotent producer's pipelined batches are stored again if they are retried at a leader that has restarted, because it remembers only the last one."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    producer: idempotent, produceRequests: 2, pipelining: true, consumer: idle, lowerMinIsr: atNextChange,
    snapshotBatches: last }
  start: settled
  inFlight: dropped
  diskReports: withControl
  prompt: [ control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 2, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 259, depth: 18, shortest: true }
where: { partition: orders-0, broker: 1, record: 1, offsets: [ 0, 2 ] }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 1, acks: all, stamp: {id: client1, epoch…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clients.client1.numbering.partitions: "{} → {orders-0: {epoch: 0, next: 1}}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      counters.records: 0 → 1
      budgets.records: 2 → 1
  - action: HandleProduce # 2
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 1, value: 1, producer: {id: client1, epoch: 0, sequence: 0}}"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: Produce # 3
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 2, acks: all, stamp: {id: client1, epoch…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clients.client1.numbering.partitions.orders-0.next: 1 → 2
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 2, acks: all, stamp: {id:…"
      counters.records: 1 → 2
      budgets.records: 1 → 0
  - action: HandleProduce # 4
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 1, value: 2, producer: {id: client1, epoch: 0, sequence: 1}}"
      replicas.1/orders-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 1 → 2
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 2, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 2, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 2}"
      history.origins: "{1: [1]} → {1: [1], 2: [1]}"
  - action: CrashBroker # 5
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 2 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      replicas.1/orders-0.snapshotOffset: absent → 2
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 2 → none
  - action: ExpireLostSession # 6
    choice: { broker: 1 }
    changes:
      metadataLog.versions.0.offset: 2 → 3
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 2 → 3
      controller.sessions: "[1] → []"
  - action: ConnectionTimesOut # 7
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.stale: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}  − {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clientChannels.broker1>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: none}  − {kind: ProduceResponse, partition: orders-0, value: 2, error: none}"
  - action: RestartBroker # 8
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
  - action: RegisterBroker # 9
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 4
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 3}"
      replicas.1/orders-0.epochs: "+ {epoch: 3, startOffset: 2}"
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.highWatermark: 0 → 2
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: -1 → 3
      replicas.1/orders-0.partitionEpoch: -1 → 4
      replicas.1/orders-0.replicas: "[] → [1]"
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 2, followe…"
      metadataLog.versions.0.offset: 3 → 5
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 4
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.isRecovering: false → true
      metadataLog.committed: 3 → 5
      controller.sessions: "[] → [1]"
      followers.1.position: none → 5
  - action: RequestMetadata # 10
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 1}"
      clientChannels.client1>broker1: "[] → [{kind: Metadata}]"
  - action: HandleMetadata # 11
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
      clientChannels.client1>broker1: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 12
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 1 → 3
      clients.client1.stale: true → false
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 1} → none"
      clientChannels.broker1>client1: "− {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
  - action: RetryProduce # 13
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 14
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: OUT_OF_…"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduceResponse # 15
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.pipeline.batches.0.stamp.epoch: 0 → 1
      clients.client1.pipeline.batches.0.renumbered: false → true
      clients.client1.pipeline.batches.1.stamp.epoch: 0 → 1
      clients.client1.pipeline.batches.1.renumbered: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clients.client1.numbering.epoch: 0 → 1
      clients.client1.numbering.partitions.orders-0.epoch: 0 → 1
      clientChannels.broker1>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: OUT_OF_…"
  - action: RetryProduce # 16
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.batches.0.renumbered: true → false
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 17
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 3, value: 1, producer: {id: client1, epoch: 1, sequence: 0}}"
      replicas.1/orders-0.highWatermark: 2 → 3
      checkpoints.1.orders-0: 2 → 3
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 2, value: 1}"
