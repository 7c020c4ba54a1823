name: kafka-4.2.2
system: [kraft, transactions, exactly-once]
version: 4.2.2
about: >-
  A deposed group coordinator acknowledges no more offsets (KAFKA-20634).
