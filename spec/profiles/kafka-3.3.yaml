name: kafka-3.3
system: [cluster, kraft, transactions, consumer-groups]
version: 3.3.0
about: >-
  The controller lets nobody into an ISR whom it believes dead or about to stop (KIP-841), and trusts a leader that knows more than itself (KAFKA-14154).
