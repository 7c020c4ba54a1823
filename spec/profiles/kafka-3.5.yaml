name: kafka-3.5
system: [kraft, transactions, consumer-groups]
version: 3.5.0
about: >-
  Followers say which life of their broker fetches, so that a former one cannot enter an ISR (KIP-903), and truncate before they take a high watermark (KAFKA-14704).
