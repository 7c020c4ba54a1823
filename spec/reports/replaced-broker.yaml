model: cluster
about: A broker that is replaced while it is isolated and still runs
report:
  source: https://github.com/apache/kafka/pull/13531 (KAFKA-14885)
  happened: A broker had lost ZooKeeper and could not be stopped, so a new one got its id. Clients kept writing to the old one, and those records were lost.
  outcomes:
    - verdict: violated
      means: The old process is the only replica, so it acknowledges records alone. The new process leads without them.
    - check: --set budgets.secondBrokers=0
      verdict: holds
      means: If the id is not used again, the broker returns with all its records.
    - check: --set kafka.topics.orders.replicationFactor=2 --set kafka.topics.orders.minInsyncReplicas=2
      verdict: holds
      means: With min.insync.replicas=2 the old process acknowledges nothing alone, and the other replica has every record.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 } }
  sites: { lost: { processes: [broker2, client1], cuts: 1, failures: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { secondBrokers: 1, records: 1 }
otherBudgets: 0
properties: [acknowledged-records-survive]
allowedLosses:
  weakAcks: [affected]
  singleReplica: [affected]
failOn: [secondBrokers]
run: { engine: exhaustive }
