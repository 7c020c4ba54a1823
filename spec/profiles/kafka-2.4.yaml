name: kafka-2.4
system: [cluster, transactions, consumer-groups]
version: 2.4.0
about: >-
  Control requests name the life of the broker that they are meant for, and the controller sees who left and came back (both KIP-380); consumers notice what was truncated (KIP-320).
