# Broker 3 dies. Broker 1 is the controller, and is replaced while it takes broker 3 out of the ISR. Then it becomes the
# controller again.
property: cluster-heals
model: cluster
report:
  source: https://github.com/apache/kafka/pull/10089 (KAFKA-12315)
  happened: A broker that becomes the controller again still has requests from its previous term, and can change no replica.
  outcomes:
    - verdict: violated
      means: Broker 3 comes back and gets no state from the controller, so it stays out of the ISR.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 3
    clients: 0
    unsentRequests: kept
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, control, checkpoints, fetches]
  budgets: { brokerCrashes: 1, controllerMoves: 2 }
steps:
  - { action: CrashBroker, choice: { broker: 3 } }
  - { action: ExpireLostSession, choice: { client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: DeleteControllerNode, choice: {} }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: DeleteControllerNode, choice: {} }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
