name: kafka-4.0
system: [kraft, transactions, consumer-groups, exactly-once, compaction]
version: 4.0.0
about: >-
  Without ZooKeeper. Eligible leader replicas (KIP-966) can be switched on; here that is `kraft.eligibleLeaderReplicas=on`.
