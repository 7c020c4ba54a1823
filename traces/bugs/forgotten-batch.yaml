# forgotten-batch: An idempotent producer's batches are stored again if the oldest one was deleted before the new leader replicated it, and is then retried.
# 1. The leader appends two batches, but the producer gets no response. Retention deletes the first batch.
# 2. A new replica starts its log at the second batch, and becomes the leader. It does not know the first batch, so it rejects the retry.
# 3. The producer bumps its epoch and renumbers both batches. The first is stored again, after the second.
# Fixed: No fix is known. In the model, a follower that starts at the leader's log start offset copies the leader's producer state. The same harm follows if a log is empty after a restart or a truncation, so such a log keeps its producer state too.
#
# Violated: forgotten-batch: An idempotent producer's batches are stored again if the oldest one was deleted before the new leader replicated it, and is then retried.
# The trace has 16 steps.
# See it happen: quorate replay traces/bugs/forgotten-batch.yaml

format: quorate-trace/2
property: idempotent-records-appear-once
says: "forgotten-batch: An idempotent producer's batches are stored again if the oldest one was deleted before the new leader replicated it, and is then retried."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    producer: idempotent, produceRequests: 2, pipelining: true, consumer: idle, lowerMinIsr: atNextChange,
    snapshotBatches: last }
  start: settled
  inFlight: dropped
  diskReports: withControl
  prompt: [ control, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 2, retentions: 1,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, reassignments: 1,
    controllerFailovers: 0 }
found: { by: exhaustive, states: 10851, depth: 17, shortest: true }
where: { partition: orders-0, broker: 2, record: 1, offset: 2, after: 2 }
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
  - action: DeleteOldRecord # 3
    choice: { broker: 1, partition: orders-0 }
    changes:
      replicas.1/orders-0.log.0: "{epoch: 1, value: 1, producer: {id: client1, epoch: 0, sequence: 0}} → none"
      replicas.1/orders-0.logStart: 0 → 1
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → [{epoch: 1, startOffset: 1}]"
      replicas.1/orders-0.deletedBatches: "absent → [{id: client1, epoch: 0, sequence: 0, offset: 0}]"
      budgets.retentions: 1 → 0
      history.deletedBelow: "{} → {1/orders-0: 1}"
      history.deletedRecords: absent → [1]
  - action: Produce # 4
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 2, acks: all, stamp: {id: client1, epoch…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clients.client1.numbering.partitions.orders-0.next: 1 → 2
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 2, acks: all, stamp: {id:…"
      counters.records: 1 → 2
      budgets.records: 1 → 0
  - action: HandleProduce # 5
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 1, value: 2, producer: {id: client1, epoch: 0, sequence: 1}}"
      replicas.1/orders-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 1 → 2
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 2, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 2, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 2}"
      history.origins: "{1: [1]} → {1: [1], 2: [1]}"
  - action: ReassignReplica # 6
    choice: { partition: orders-0, from: 1, to: 2 }
    changes:
      metadata.{1,2}.partitions.orders-0.leader: 1 → 2
      metadata.{1,2}.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0: "{topicId: 1, log: [none, {epoch: 1, value: 2, producer: {id: client1,… → none"
      replicas.2/orders-0: "none → {topicId: 1, log: [none, {epoch: 1, value: 2, producer: {id: client1,…"
      checkpoints.2: "{} → {orders-0: 2}"
      budgets.reassignments: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[2]], added: [2]}"
      metadataLog.versions.0.offset: 4 → 6
      metadataLog.versions.0.metadata.partitions.orders-0.replicas: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → [2]"
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 3
      metadataLog.committed: 4 → 6
      followers.{1,2}.position: 4 → 6
  - action: CrashBroker # 7
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 2, leaderEpoch: 2} → absent"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 6 → none
  - action: ConnectionTimesOut # 8
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.stale: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}  − {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clientChannels.broker1>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: none}  − {kind: ProduceResponse, partition: orders-0, value: 2, error: none}"
  - action: RequestMetadata # 9
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 2}"
      clientChannels.client1>broker2: "[] → [{kind: Metadata}]"
  - action: HandleMetadata # 10
    choice: { broker: 2, client: 1 }
    changes:
      clientChannels.broker2>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1, 2], partitions: {ord…"
      clientChannels.client1>broker2: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 11
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.metadata.partitions.orders-0.leader: 1 → 2
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      clients.client1.stale: true → false
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 2} → none"
      clientChannels.broker2>client1: "− {kind: MetadataResponse, metadata: {brokers: [1, 2], partitions: {ord…"
  - action: RetryProduce # 12
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      clientChannels.client1>broker2: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 13
    choice: { broker: 2, client: 1 }
    changes:
      clientChannels.broker2>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: OUT_OF_…"
      clientChannels.client1>broker2: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduceResponse # 14
    choice: { broker: 2, client: 1 }
    changes:
      clients.client1.pipeline.batches.0.stamp.epoch: 0 → 1
      clients.client1.pipeline.batches.0.renumbered: false → true
      clients.client1.pipeline.batches.1.stamp.epoch: 0 → 1
      clients.client1.pipeline.batches.1.renumbered: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      clients.client1.numbering.epoch: 0 → 1
      clients.client1.numbering.partitions.orders-0.epoch: 0 → 1
      clientChannels.broker2>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: OUT_OF_…"
  - action: RetryProduce # 15
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.batches.0.renumbered: true → false
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 2, partition: orders-0, value: 1}"
      clientChannels.client1>broker2: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 16
    choice: { broker: 2, client: 1 }
    changes:
      replicas.2/orders-0.log: "+ {epoch: 2, value: 1, producer: {id: client1, epoch: 1, sequence: 0}}"
      replicas.2/orders-0.highWatermark: 2 → 3
      checkpoints.2.orders-0: 2 → 3
      clientChannels.broker2>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      clientChannels.client1>broker2: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 2, value: 1}"
