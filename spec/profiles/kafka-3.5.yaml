name: kafka-3.5
system: [kraft, transactions, consumer-groups, exactly-once, compaction]
version: 3.5.0
about: >-
  Followers send their broker epoch in fetches, so that a fetch from before a restart cannot add them to the ISR (KIP-903), and truncate before they adopt the leader's high watermark (KAFKA-14704).
