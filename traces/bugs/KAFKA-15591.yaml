# KAFKA-15591: The second batch of an idempotent producer overtakes its first in an empty partition, so the first is lost or stored out of order.
# 1. A producer sends its first two batches. The broker rejects the first, because it does not lead at that moment.
# 2. The broker leads when the second arrives. It does not know the producer, so it accepts any sequence number.
# 3. The response to the second is lost. The retry of the first gets OUT_OF_ORDER_SEQUENCE_NUMBER, so the producer renumbers both, and the first is stored after the second.
# Fixed: The change apache/kafka#23234 is in no release yet. With it, a log that never had a record takes only sequence number 0.
#
# Violated: KAFKA-15591: The second batch of an idempotent producer overtakes its first in an empty partition, so the first is lost or stored out of order.
# The trace has 20 steps.
# See it happen: quorate replay traces/bugs/KAFKA-15591.yaml

format: quorate-trace/2
property: idempotent-records-appear-once
says: "KAFKA-15591: The second batch of an idempotent producer overtakes its first in an empty partition, so the first is lost or stored out of order."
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
  prompt: [ checkpoints ]
  budgets: { cuts: 1, brokerCrashes: 0, slowFollowers: 0, records: 2, topicsCreated: 0, topicsDeleted: 0,
    configsAltered: 0, preferredElections: 0, controllerFailovers: 0 }
found: { by: exhaustive, states: 5335, depth: 21, shortest: true }
where: { partition: orders-0, broker: 1, record: 1, offset: 1, after: 2 }
steps:
  - action: CutLink # 1
    choice: { from: broker1, to: client1, inFlight: dropped }
    changes:
      links.broker1>client1: true → false
      budgets.cuts: 1 → 0
  - action: ExpireSession # 2
    choice: { broker: 1 }
    changes:
      budgets.sessionExpiries: 1 → 0
      metadataLog.versions: "+ {offset: 3, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      controller.sessions: "[1] → []"
  - action: SendHeartbeat # 3
    choice: { broker: 1 }
    changes:
      metadataLog.versions: "+ {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      controller.sessions: "[] → [1]"
  - action: CommitMetadata # 4
    choice: {}
    changes:
      metadataLog.committed: 2 → 4
  - action: ReadMetadata # 5
    choice: { broker: 1, upTo: next }
    changes:
      metadata.1.brokers: "[1] → []"
      metadata.1.partitions.orders-0.leader: 1 → none
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → 2
      replicas.1/orders-0.partitionEpoch: 1 → 2
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      replicas.1/orders-0.fetcher: "none → {state: fetching, awaiting: false}"
      metadataLog.versions: "− {offset: 2, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.1.position: 2 → 3
  - action: Produce # 6
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 1, acks: all, stamp: {id: client1, epoch…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clients.client1.numbering.partitions: "{} → {orders-0: {epoch: 0, next: 1}}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      counters.records: 0 → 1
      budgets.records: 2 → 1
  - action: HandleProduce # 7
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: NOT_LEA…"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: ReadMetadata # 8
    choice: { broker: 1, upTo: newest }
    changes:
      metadata.1.brokers: "[] → [1]"
      metadata.1.partitions.orders-0.leader: none → 1
      metadata.1.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.epochs: "[{epoch: 1, startOffset: 0}] → [{epoch: 3, startOffset: 0}]"
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.partitionEpoch: 2 → 3
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe…"
      replicas.1/orders-0.fetcher: "{state: fetching, awaiting: false} → none"
      metadataLog.versions: "− {offset: 3, metadata: {brokers: {1: {epoch: 1, isFenced: true, isStop…"
      followers.1.position: 3 → 4
  - action: Produce # 9
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      clients.client1.pipeline.batches: "+ {partition: orders-0, value: 2, acks: all, stamp: {id: client1, epoch…"
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clients.client1.numbering.partitions.orders-0.next: 1 → 2
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 2, acks: all, stamp: {id:…"
      counters.records: 1 → 2
      budgets.records: 1 → 0
  - action: HandleProduce # 10
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 3, value: 2, producer: {id: client1, epoch: 0, sequence: 1}}"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 2, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 2, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 2}]"
      history.origins: "{} → {2: [1]}"
  - action: ConnectionTimesOut # 11
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.stale: false → true
      clients.client1.pipeline.requests: "− {kind: Produce, broker: 1, partition: orders-0, value: 1}  − {kind: Produce, broker: 1, partition: orders-0, value: 2}"
      clientChannels.broker1>client1: "− {kind: ProduceResponse, partition: orders-0, value: 1, error: NOT_LEA…  − {kind: ProduceResponse, partition: orders-0, value: 2, error: n…"
  - action: HealLink # 12
    choice: { from: broker1, to: client1 }
    changes:
      links.broker1>client1: false → true
  - action: RequestMetadata # 13
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.outstanding.producer: "none → {kind: Metadata, broker: 1}"
      clientChannels.client1>broker1: "[] → [{kind: Metadata}]"
  - action: HandleMetadata # 14
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
      clientChannels.client1>broker1: "[{kind: Metadata}] → []"
  - action: HandleMetadataResponse # 15
    choice: { broker: 1, client: 1 }
    changes:
      clients.client1.metadata.partitions.orders-0.leaderEpoch: 1 → 3
      clients.client1.stale: true → false
      clients.client1.outstanding.producer: "{kind: Metadata, broker: 1} → none"
      clientChannels.broker1>client1: "− {kind: MetadataResponse, metadata: {brokers: [1], partitions: {orders…"
  - action: RetryProduce # 16
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 17
    choice: { broker: 1, client: 1 }
    changes:
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: OUT_OF_…"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduceResponse # 18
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
  - action: RetryProduce # 19
    choice: { client: 1, partition: orders-0 }
    changes:
      clients.client1.pipeline.batches.0.renumbered: true → false
      clients.client1.pipeline.requests: "+ {kind: Produce, broker: 1, partition: orders-0, value: 1}"
      clientChannels.client1>broker1: "+ {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
  - action: HandleProduce # 20
    choice: { broker: 1, client: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 3, value: 1, producer: {id: client1, epoch: 1, sequence: 0}}"
      replicas.1/orders-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 1 → 2
      clientChannels.broker1>client1: "+ {kind: ProduceResponse, partition: orders-0, value: 1, error: none}"
      clientChannels.client1>broker1: "− {kind: Produce, partition: orders-0, value: 1, acks: all, stamp: {id:…"
      history.acknowledged.orders-0: "+ {topicId: 1, offset: 1, value: 1}"
      history.origins: "{2: [1]} → {1: [1], 2: [1]}"
