name: kafka-2.3
system: [consumer-groups, exactly-once, compaction]
version: 2.3.0
about: >-
  Static members keep their partitions across a restart (KIP-345), and the sticky assignor resolves conflicting claims (KAFKA-7026).
