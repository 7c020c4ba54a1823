property: a-lost-disk-costs-an-acknowledged-record
says: "Write; stop broker 2; kill broker 1; start 1 with an empty disk; start 2"
model: kraft
config:
  kafka:
    {
      profile: kafka-4.1,
      brokers: 2,
      clients: 1,
      acks: [all],
      topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 } },
    }
  start: settled
  inFlight: kept
  prompt: [clients, control, fetches, checkpoints]
  budgets: { records: 1, controlledShutdowns: 1, brokerCrashes: 1, lostDisks: 1 }
steps:
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: ShutDownBroker, choice: { broker: 2 } }
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: ExpireLostSession, choice: { broker: 1 } }
  - { action: RestartBrokerWithoutDisk, choice: { broker: 1 } }
  - { action: RegisterBroker, choice: { broker: 1 } }
  - { action: RestartBroker, choice: { broker: 2 } }
  - { action: RegisterBroker, choice: { broker: 2 } }
