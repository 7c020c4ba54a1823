name: kafka-4.1.2
system: [consumer-groups, exactly-once]
version: 4.1.2
about: >-
  A KIP-848 member does not wait for a partition that it has just given up itself (KAFKA-19449).
