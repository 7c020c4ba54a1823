name: kafka-0.11
system: [cluster, transactions, consumer-groups, exactly-once, compaction]
version: 0.11.0.0
about: >-
  Followers ask where their last epoch ends (KIP-101), and unclean elections are off unless they are allowed (KIP-106).
