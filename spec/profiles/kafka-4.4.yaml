name: kafka-4.4
system: [kraft, transactions, consumer-groups, exactly-once, compaction]
version: 4.4.0
about: >-
  The newest release whose source was read.
