name: kafka-2.7
system: [cluster, transactions, consumer-groups, exactly-once, compaction]
version: 2.7.0
about: >-
  Leaders ask the controller to change the ISR (KIP-497), and brokers reject stale StopReplica requests (KIP-570).
