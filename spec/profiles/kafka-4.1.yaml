name: kafka-4.1
system: [kraft, transactions, consumer-groups, exactly-once, compaction]
version: 4.1.0
about: >-
  Eligible leader replicas are on in new clusters, and a fetch response of an earlier leader epoch is dropped (KAFKA-18991).
