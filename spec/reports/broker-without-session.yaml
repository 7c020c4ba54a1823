model: cluster
about: A broker whose ZooKeeper session expires
report:
  source: https://github.com/apache/kafka/pull/7988 (KAFKA-8532)
  happened: After a session had expired, two threads of a broker waited for each other. Only a restart of the broker helped.
  outcomes:
    - verdict: violated
      steps: 1
      means: The broker keeps running without a session, and the cluster treats it as dead.
    - check: --set kafka.sessionRenewal=certain
      verdict: holds
      means: If nothing blocks the new session, the broker registers again on its own. No release has this.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, fetches, checkpoints]
  budgets: { failedRenewals: 1, records: 0, brokerCrashes: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
properties: [cluster-heals]
failOn: [KAFKA-8532]
run: { engine: exhaustive }
