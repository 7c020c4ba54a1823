name: kafka-3.9
system: [cluster, kraft, transactions, consumer-groups, exactly-once, compaction]
version: 3.9.0
about: >-
  The last release line with ZooKeeper.
