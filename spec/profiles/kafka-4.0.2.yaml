name: kafka-4.0.2
system: [kraft, transactions, consumer-groups, exactly-once]
version: 4.0.2
about: >-
  It has the fix of 3.9.2, and a group that becomes classic notices new topics (KAFKA-19546).
