name: kafka-3.6
system: [cluster, kraft, transactions, consumer-groups]
version: 3.6.0
about: >-
  A follower truncates before it takes a high watermark (KAFKA-14704), and a reassignment that is cancelled leaves no log behind (KAFKA-13972); the last in which the high watermark passes an ISR that is too small.
