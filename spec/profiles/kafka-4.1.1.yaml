name: kafka-4.1.1
system: [kraft, transactions, consumer-groups, exactly-once]
version: 4.1.1
about: >-
  It has the fixes of KAFKA-19690 and KAFKA-19546, and the controller notes the last leader of each partition that loses it.
