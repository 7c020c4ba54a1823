# stray-after-snapshot: A running broker that learns from a metadata snapshot that a partition has moved away keeps its replica, and can keep acting as its leader.
# 1. An administrator removes a broker from the replicas of a partition.
# 2. That broker is far behind, and loads a snapshot of the metadata. It compares the partition with no earlier state, so it sees no removal, and keeps its replica.
# Fixed: No fix is known. In the model, a broker deletes each replica that the snapshot does not assign to it. That was not tried on Kafka.
#
# Violated: stray-after-snapshot: A running broker that learns from a metadata snapshot that a partition has moved away keeps its replica, and can keep acting as its leader.
# The trace has 3 steps, and 1 after faults stop.
# See it happen: quorate replay traces/bugs/stray-after-snapshot.yaml

format: quorate-trace/2
property: removed-replicas-stop
says: "stray-after-snapshot: A running broker that learns from a metadata snapshot that a partition has moved away keeps its replica, and can keep acting as its leader."
model: kraft
baseline: defaults-2026
config:
  kraft: { votersAfterTruncation: skipped, defeatedCandidate: stands, lateAcknowledgement: fails,
    unknownEndpoints: fails, unattachedFetch: fails, elrIndex: stale, lastLeaderOnMinIsrChange: cleared,
    raisedMinIsr: afterPartitions, removalInSnapshot: overlooked, unfencingReport: together,
    replicaDirectories: tracked, addedReplica: unreported }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
    lowerMinIsr: atNextChange, snapshotBatches: last }
  start: settled
  inFlight: kept
  diskReports: withControl
  prompt: [ clients, fetches, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, replicasRemoved: 1,
    snapshotsLoaded: 1 }
found: { by: exhaustive, states: 13, depth: 4, shortest: true }
where: { what: a stray replica, partition: orders-0, broker: 1, replicas: [ 2 ] }
steps:
  - action: RemoveReplica # 1
    choice: { partition: orders-0, broker: 1 }
    changes:
      budgets.replicasRemoved: 1 → 0
      history.reassigned.orders-0: "absent → {topicId: 1, asked: [[1, 2], [2]], added: []}"
      metadataLog.versions: "+ {offset: 5, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
  - action: CommitMetadata # 2
    choice: {}
    changes:
      history.reassigned.orders-0.asked: "[[1, 2], [2]] → [[2]]"
      metadataLog.committed: 4 → 5
  - action: LoadSnapshot # 3
    choice: { broker: 1 }
    changes:
      metadata.1.partitions.orders-0.leader: 1 → 2
      metadata.1.partitions.orders-0.leaderEpoch: 1 → 2
      budgets.snapshotsLoaded: 1 → 0
      followers.1.position: 4 → 5
healing:
  - action: ReadMetadata # 1
    choice: { broker: 2, upTo: newest }
    changes:
      metadata.2.partitions.orders-0.leader: 1 → 2
      metadata.2.partitions.orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.epochs: "[] → [{epoch: 2, startOffset: 0}]"
      replicas.2/orders-0.leader: 1 → 2
      replicas.2/orders-0.leaderEpoch: 1 → 2
      replicas.2/orders-0.partitionEpoch: 1 → 2
      replicas.2/orders-0.replicas: "[1, 2] → [2]"
      replicas.2/orders-0.leadership: "none → {controllerEpoch: 0, isr: [2], pending: none, startOffset: 0, followe…"
      replicas.2/orders-0.fetcher: "{state: fetching, awaiting: true} → none"
      metadataLog.versions: "− {offset: 4, metadata: {brokers: {1: {epoch: 1, isFenced: false, isSto…"
      followers.2.position: 4 → 5
