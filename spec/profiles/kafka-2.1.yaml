name: kafka-2.1
system: [cluster, transactions, consumer-groups]
version: 2.1.0
about: >-
  Fetches are fenced by the leader epoch (KIP-320), controllers by their own (KAFKA-6082), and the start of the epoch counts for the ISR (KAFKA-7128).
