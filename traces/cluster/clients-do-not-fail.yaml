# Violated: No response makes a client throw an exception, fail a send because of its sequence number, or move to a negative offset. Wrong here: a producer fails a send because the leader has forgotten the producer (aiokafka, issue 510)
# The trace has 3 steps.
# See it happen: quorate replay traces/cluster/clients-do-not-fail.yaml

format: quorate-trace/2
property: clients-do-not-fail
says: "No response makes a client throw an exception, fail a send because of its sequence number, or move to a negative offset. Wrong here: a producer fails a send because the leader has forgotten the producer (aiokafka, issue 510)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 1,
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    producer: idempotent, consumer: idle, producerState: refused, unknownProducer: fails }
  start: settled
  inFlight: kept
  prompt: [ clients, checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 2, retentions: 1,
    topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, controllerMoves: 0 }
found: { by: random, seed: 1, path: "4:0:0", runs: 38, steps: 66, shrunkFrom: 3, shortest: true }
where: { client: client1, partition: orders-0, error: UNKNOWN_PRODUCER_ID }
steps:
  - action: Produce # 1
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 2 → 1
      replicas.1/orders-0.log: "+ {epoch: 0, value: 1, producer: {id: client1, epoch: 0, sequence: 0}}"
      replicas.1/orders-0.highWatermark: 0 → 1
      checkpoints.1.orders-0: 0 → 1
      clients.client1.numbering.partitions: "{} → {orders-0: {epoch: 0, next: 1}}"
      counters.records: 0 → 1
      history.acknowledged.orders-0: "absent → [{topicId: 1, offset: 0, value: 1}]"
      history.origins: "{} → {1: [1]}"
  - action: DeleteOldRecord # 2
    choice: { broker: 1, partition: orders-0 }
    changes:
      budgets.retentions: 1 → 0
      replicas.1/orders-0.log.0: "{epoch: 0, value: 1, producer: {id: client1, epoch: 0, sequence: 0}} → none"
      replicas.1/orders-0.logStart: 0 → 1
      replicas.1/orders-0.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 0, startOffset: 1}]"
      history.deletedBelow: "{} → {1/orders-0: 1}"
  - action: Produce # 3
    choice: { client: 1, partition: orders-0, acks: all }
    changes:
      budgets.records: 1 → 0
      clients.client1.numbering.partitions.orders-0.next: 1 → 2
      clients.client1.failure: "absent → {partition: orders-0, error: UNKNOWN_PRODUCER_ID}"
      counters.records: 1 → 2
