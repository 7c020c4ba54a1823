name: kafka-2.0
system: [cluster, transactions, consumer-groups, exactly-once, compaction]
version: 2.0.0
about: >-
  The OffsetsForLeaderEpoch response includes the epoch (KIP-279); topic deletions do not get stuck on partitions that were added late (KAFKA-6612, KAFKA-6650).
