model: cluster
about: A record with acks=1, and a leader that hands its partition back in a preferred leader election
report:
  source: https://github.com/apache/kafka/pull/22233 (KAFKA-20554)
  happened: Records that were acknowledged with acks=1 are lost although no broker has failed. The leader had only changed as planned.
  outcomes:
    - check: --goal a-record-with-acks-1-is-lost
      verdict: reached
      means: A preferred election does not wait for records that only the old leader has.
    - check: --property acknowledged-records-survive --set kafka.acks=["all"]
      verdict: holds
      means: With acks=all the new leader has every acknowledged record.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    acks: ["1"]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: restarted
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 0, records: 1, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 1 }
run: { engine: exhaustive }
