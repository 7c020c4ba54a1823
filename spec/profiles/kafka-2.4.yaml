name: kafka-2.4
system: [cluster, transactions, consumer-groups, exactly-once, compaction]
version: 2.4.0
about: >-
  Control requests carry the broker epoch, and the controller detects quick broker restarts (both KIP-380); consumers detect log truncation (KIP-320).
