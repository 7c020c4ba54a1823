name: kafka-4.0.1
system: [kraft, transactions, consumer-groups, exactly-once]
version: 4.0.1
about: >-
  It has the fixes of 3.9.1. An abort bumps the epoch only once (KAFKA-19367), and a deleted topic stays deleted (KAFKA-19383).
