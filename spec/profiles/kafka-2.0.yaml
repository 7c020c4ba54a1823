name: kafka-2.0
system: [cluster, transactions, consumer-groups]
version: 2.0.0
about: >-
  The answer to a follower that asks where an epoch ends names the epoch, too (KIP-279); deletions do not get stuck on partitions that came late (KAFKA-6612, KAFKA-6650).
