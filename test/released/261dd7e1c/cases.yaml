# To run these cases again: quorate test URL --replay FILE
# To accept them:           quorate test URL --known FILE
format: quorate-cases/1
system: kafka
divergences:

  # Any of a producer's last five batches can be sent again, and gets a success or DUPLICATE_SEQUENCE_NUMBER.
  #   init the idempotent producer p1 → producer id 28, epoch 0
  #   p1 produces r1 to partition 0 with epoch 0, sequence 0 → ok
  #   p1 produces r2 to partition 0 with epoch 0, sequence 1, and drops the connection → ok
  #   p1 produces r2 to partition 0 with epoch 0, sequence 1, again → OUT_OF_ORDER_SEQUENCE_NUMBER
  #   Kafka: offset 1 or more or DUPLICATE_SEQUENCE_NUMBER
  - id: resent-batches-are-acknowledged
    calls:
      - { command: cut-and-resend, age: 0, partition: 0, producer: p1, count: 1 }
