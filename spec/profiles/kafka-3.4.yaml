name: kafka-3.4
system: [kraft, transactions, consumer-groups, exactly-once, compaction]
version: 3.4.0
about: >-
  A growing metadata log no longer prolongs a controlled shutdown (KAFKA-14292).
