name: kafka-4.3.1
system: [kraft, transactions, exactly-once]
version: 4.3.1
about: >-
  A deposed group coordinator acknowledges no more offsets (KAFKA-20634).
