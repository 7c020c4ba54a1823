name: kafka-3.9.2
system: [cluster, kraft, transactions, exactly-once]
version: 3.9.2
about: >-
  A producer that is fenced during the verification of its record gets the right error (KAFKA-19690).
