name: kafka-2.2
system: [consumer-groups, exactly-once, compaction]
version: 2.2.0
about: >-
  A consumer gets its member id before it joins (KIP-394), and brokers can limit the size of a group (KIP-389).
