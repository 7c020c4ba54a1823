name: kafka-3.3
system: [cluster, kraft, transactions, consumer-groups, exactly-once, compaction]
version: 3.3.0
about: >-
  The controller keeps brokers that are dead or shutting down out of the ISR (KIP-841), and returns NOT_CONTROLLER to a leader with a newer epoch (KAFKA-14154).
