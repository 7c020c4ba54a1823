name: kafka-3.6
system: [cluster, kraft, transactions, consumer-groups, exactly-once, compaction]
version: 3.6.0
about: >-
  A follower truncates before it adopts the leader's high watermark (KAFKA-14704), and a reassignment that is cancelled leaves no log behind (KAFKA-13972). The last release line in which the high watermark advances while the ISR is below min.insync.replicas.
