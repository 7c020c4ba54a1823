name: kafka-4.3
system: [kraft, transactions, consumer-groups, exactly-once, compaction]
version: 4.3.0
about: >-
  A reassignment waits again only for the replicas that it adds, unless there will be fewer (KAFKA-19975).
