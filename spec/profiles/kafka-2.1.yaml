name: kafka-2.1
system: [cluster, transactions, consumer-groups, exactly-once, compaction]
version: 2.1.0
about: >-
  Fetches are fenced by the leader epoch (KIP-320), controller writes by the controller epoch (KAFKA-6082), and a follower must reach the start of the leader's epoch to join the ISR (KAFKA-7128).
