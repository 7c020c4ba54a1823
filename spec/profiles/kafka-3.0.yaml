name: kafka-3.0
system: [cluster, transactions, consumer-groups, exactly-once, compaction]
version: 3.0.0
about: >-
  Topics have ids (KIP-516), and a fetch tells a follower to truncate (KIP-595).
