name: kafka-1.1
system: [cluster, transactions, consumer-groups, exactly-once, compaction]
version: 1.1.0
about: >-
  Retention stops at the high watermark (KAFKA-5634); the controller may not announce a dead broker while a partition has no leader (KAFKA-13225).
