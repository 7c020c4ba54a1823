# Broker 2 starts again before the session of its earlier process has expired.
property: cluster-heals
model: cluster
report:
  source: https://github.com/wurstmeister/kafka-docker/issues/389
  happened: A broker that starts while its earlier session still lasts stops at once, and nothing starts it again.
  outcomes:
    - verdict: violated
      means: The broker finds its id in use, and never registers.
    - check: --set kafka.refusedStart=restarted
      verdict: fixed
      means: A supervisor starts it again until the session has expired.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    refusedStart: final
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 1 }
steps:
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: RestartBroker, choice: { broker: 2 } }
  - { action: ConnectToZooKeeper, choice: { broker: 2, server: 1 } }
