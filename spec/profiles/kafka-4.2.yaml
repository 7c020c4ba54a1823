name: kafka-4.2
system: [kraft, transactions, consumer-groups, exactly-once, compaction]
version: 4.2.0
about: >-
  A topic that is created and deleted between two reads of the metadata log leaves no trace on a broker (KAFKA-19497).
