name: kafka-3.4
system: [kraft, transactions, consumer-groups]
version: 3.4.0
about: >-
  Other brokers wait no longer for a broker that shuts down than its shutdown needs (KAFKA-14292).
