name: kafka-4.3.2
system: [kraft, transactions, consumer-groups, exactly-once]
version: 4.3.2
about: >-
  A commit after a timeout gets PRODUCER_FENCED (KAFKA-20785), and a static member can return to a full group (KAFKA-20601).
