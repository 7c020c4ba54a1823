model: cluster
about: A partition is added to a topic while a client writes and reads
report:
  source: https://github.com/IBM/sarama/issues/1739 (KAFKA-12261)
  happened: Partitions are added to a topic. Consumers never get the first records of the new partitions.
  outcomes:
    - check: --goal a-consumer-skips-a-record
      verdict: reached
      steps: 4
      means: This is expected behaviour. By default a consumer starts at the end of a partition that is new to it.
    - check: --property consumers-skip-nothing --set kafka.offsetReset=earliest
      verdict: holds
      means: With auto.offset.reset=earliest it reads every record.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 1
    topics: { orders: { partitions: 1, expandsTo: 2, replicationFactor: 1, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { topicsExpanded: 1, records: 1, brokerCrashes: 0, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
