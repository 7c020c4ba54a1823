name: kafka-4.2.1
system: [consumer-groups, exactly-once]
version: 4.2.1
about: >-
  A KIP-848 consumer returns no records of a partition that it is giving up (KAFKA-20332).
