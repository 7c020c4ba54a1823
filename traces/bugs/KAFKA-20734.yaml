# KAFKA-20734: A transaction coordinator treats a partition without a leader as deleted and writes no marker to it, so the transaction hangs.
# 1. A transaction writes to a partition. Then the partition's last in-sync replica goes down, so it has no leader.
# 2. The transaction ends. The coordinator finds no address for the leader, skips the marker, and completes the transaction.
# 3. The partition comes back with the transaction open. Consumers with read_committed stop there, until the marker of another transaction ends it.
# Fixed: No release has a fix. With `awaited` the coordinator keeps the marker until the partition has a leader, as it did until 4.2.
#
# Violated: KAFKA-20734: A transaction coordinator treats a partition without a leader as deleted and writes no marker to it, so the transaction hangs.
# The trace has 3 steps, and 5 after faults stop.
# See it happen: quorate replay traces/bugs/KAFKA-20734.yaml

format: quorate-trace/2
property: transactions-end
says: "KAFKA-20734: A transaction coordinator treats a partition without a leader as deleted and writes no marker to it, so the transaction hangs."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  transactions: { producers: [ { protocol: KIP-890 } ], recordsPerTransaction: 1,
    stateTopic: { replicationFactor: 1, minInsyncReplicas: 2, startIndex: 1 }, offsetsTopic: { minInsyncReplicas: 2 },
    offlinePartition: skipped }
  start: settled
  diskReports: withControl
  prompt: [ control, checkpoints, answers, verification ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 1, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, transactionsBegun: 1,
    producerStarts: 0, producerCrashes: 0, lateRequests: 0, lateMarkers: 0, failedSends: 0, transactionTimeouts: 0,
    stateWriteTimeouts: 0, idExpiries: 0, rebalances: 0, applicationAborts: 0, reads: 0 }
found: { by: exhaustive, states: 101, depth: 7, shortest: true }
where: { what: a hanging transaction, partition: orders-0, offset: 0 }
steps:
  - action: BeginTransaction # 1
    choice: { producer: 1, partitions: [ orders-0 ], result: commit }
    changes:
      budgets.transactionsBegun: 1 → 0
      history.begun.1: "absent → {producer: 1, writes: [{partition: orders-0, payload: {kind: record, …"
      producers.1.status: ready → inTransaction
      producers.1.transaction: "none → {number: 1, writes: [{partition: orders-0, payload: {kind: record, va…"
      calls.producer1: "none → {request: {kind: Produce, producer: 1, id: app, partition: orders-0, …"
      issued.transactions: 0 → 1
  - action: ReceiveRecord # 2
    choice: { call: producer1, broker: 1 }
    changes:
      replicas.1/orders-0.log: "+ {epoch: 1, value: -1, content: {kind: record, value: 1, producerId: 1…"
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 1 → 2
      checkpoints.1.orders-0: 0 → 1
      checkpoints.2.__transaction_state-0: 1 → 2
      history.begun.1.called: none → commit
      producers.1.sequences: "{} → {orders-0: 1}"
      producers.1.transaction.writes: "− {partition: orders-0, payload: {kind: record, value: 1}}"
      producers.1.transaction.partitions: "[] → [orders-0]"
      coordinators.2.ids.app.state.status: Empty → Ongoing
      coordinators.2.ids.app.state.partitions: "[] → [orders-0]"
      coordinators.2.ids.app.state.protocol: KIP-98 → KIP-890
      calls.producer1.request.kind: Produce → EndTxn
      calls.producer1.request.partition: orders-0 → absent
      calls.producer1.request.written: "{kind: record, value: 1, producerId: 1, producerEpoch: 0, sequence: 0… → absent"
      calls.producer1.request.identity: "absent → {producerId: 1, producerEpoch: 0}"
      calls.producer1.request.result: absent → commit
  - action: CrashBroker # 3
    choice: { broker: 1 }
    changes:
      brokers.1.status: up → crashed
      brokers.1.brokerEpoch: 1 → none
      brokers.1.checkpoints: true → false
      brokers.1.minInsyncReplicas: "{orders: 1, __transaction_state: 1} → {}"
      metadata.1.brokers: "[1, 2] → []"
      metadata.1.partitions.orders-0: "{topicId: 1, leader: 1, leaderEpoch: 1} → absent"
      metadata.1.partitions.__transaction_state-0: "{topicId: 2, leader: 2, leaderEpoch: 1} → absent"
      replicas.1/orders-0.inUse: true → false
      replicas.1/orders-0.highWatermark: 1 → 0
      replicas.1/orders-0.leader: 1 → none
      replicas.1/orders-0.leaderEpoch: 1 → -1
      replicas.1/orders-0.partitionEpoch: 1 → -1
      replicas.1/orders-0.replicas: "[1] → []"
      replicas.1/orders-0.leadership: "{controllerEpoch: 0, isr: [1], pending: none, startOffset: 0, followe… → none"
      budgets.brokerCrashes: 1 → 0
      followers.1.position: 4 → none
healing:
  - action: ExpireLostSession # 1
    choice: { broker: 1 }
    changes:
      metadata.2.brokers: "[1, 2] → [2]"
      metadata.2.partitions.orders-0.leader: 1 → none
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.offset: 4 → 5
      metadataLog.versions.0.metadata.brokers.1.isFenced: false → true
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 1 → 2
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 1 → 2
      metadataLog.committed: 4 → 5
      controller.sessions: "[1, 2] → [2]"
      followers.2.position: 4 → 5
  - action: RestartBroker # 2
    choice: { broker: 1 }
    changes:
      brokers.1.status: crashed → up
      brokers.1.isStarting: absent → true
  - action: HandleEndTxn # 3
    choice: { call: producer1, broker: 2 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 2 → 3
      checkpoints.2.__transaction_state-0: 2 → 3
      history.begun.1.hasSucceeded: false → true
      history.identities.1: "+ {producerId: 1, producerEpoch: 1}"
      producers.1.status: inTransaction → ready
      producers.1.identity.producerEpoch: 0 → 1
      producers.1.sequences: "{orders-0: 1} → {}"
      producers.1.transaction: "{number: 1, writes: [], result: commit, partitions: [orders-0]} → none"
      coordinators.2.ids.app.state.producerEpoch: 0 → 1
      coordinators.2.ids.app.state.status: Ongoing → PrepareCommit
      coordinators.2.ids.app.state.lastEpoch: none → 0
      calls.producer1: "{request: {kind: EndTxn, producer: 1, id: app, identity: {producerId:… → none"
      calls.marker2/app/orders-0: "none → {request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:…"
  - action: SkipUnknownPartition # 4
    choice: { call: marker2/app/orders-0 }
    changes:
      replicas.2/__transaction_state-0.log: "+ {epoch: 1, value: 0, content: {kind: state, id: app, state: {producer…"
      replicas.2/__transaction_state-0.highWatermark: 3 → 4
      checkpoints.2.__transaction_state-0: 3 → 4
      coordinators.2.ids.app.state.status: PrepareCommit → CompleteCommit
      coordinators.2.ids.app.state.partitions: "[orders-0] → []"
      calls.marker2/app/orders-0: "{request: {kind: WriteTxnMarkers, coordinator: 2, id: app, partition:… → none"
  - action: RegisterBroker # 5
    choice: { broker: 1 }
    changes:
      brokers.1.brokerEpoch: none → 6
      brokers.1.checkpoints: false → true
      brokers.1.minInsyncReplicas: "{} → {orders: 1, __transaction_state: 1}"
      brokers.1.isStarting: true → absent
      metadata.1.brokers: "[] → [1, 2]"
      metadata.1.partitions.orders-0: "absent → {topicId: 1, leader: 1, leaderEpoch: 3}"
      metadata.1.partitions.__transaction_state-0: "absent → {topicId: 2, leader: 2, leaderEpoch: 1}"
      metadata.2.brokers: "[2] → [1, 2]"
      metadata.2.partitions.orders-0.leader: none → 1
      metadata.2.partitions.orders-0.leaderEpoch: 2 → 3
      replicas.1/orders-0.epochs: "+ {epoch: 3, startOffset: 1}"
      replicas.1/orders-0.inUse: false → true
      replicas.1/orders-0.highWatermark: 0 → 1
      replicas.1/orders-0.leader: none → 1
      replicas.1/orders-0.leaderEpoch: -1 → 3
      replicas.1/orders-0.partitionEpoch: -1 → 4
      replicas.1/orders-0.replicas: "[] → [1]"
      replicas.1/orders-0.leadership: "none → {controllerEpoch: 0, isr: [1], pending: none, startOffset: 1, followe…"
      metadataLog.versions.0.offset: 5 → 7
      metadataLog.versions.0.metadata.brokers.1.epoch: 1 → 6
      metadataLog.versions.0.metadata.brokers.1.isFenced: true → false
      metadataLog.versions.0.metadata.partitions.orders-0.isr: "[] → [1]"
      metadataLog.versions.0.metadata.partitions.orders-0.elr: "[1] → []"
      metadataLog.versions.0.metadata.partitions.orders-0.lastLeader: 1 → none
      metadataLog.versions.0.metadata.partitions.orders-0.leader: none → 1
      metadataLog.versions.0.metadata.partitions.orders-0.leaderEpoch: 2 → 3
      metadataLog.versions.0.metadata.partitions.orders-0.partitionEpoch: 2 → 4
      metadataLog.versions.0.metadata.partitions.orders-0.isRecovering: false → true
      metadataLog.committed: 5 → 7
      controller.sessions: "[2] → [2, 1]"
      followers.1.position: none → 7
      followers.2.position: 5 → 7
