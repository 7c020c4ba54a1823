model: kraft
about: A consumer reads from a follower whose broker fails permanently
report:
  source: https://github.com/apache/kafka/pull/14272 (KAFKA-15390)
  happened: With KRaft, a leader sends a consumer to a fenced follower.
  outcomes:
    - check: --set kafka.profile=kafka-3.3
      verdict: violated
      means: The leader names the dead follower in every response, and returns no records.
    - check: --set kafka.profile=kafka-3.3 --set kraft.fencedFollower=skipped
      verdict: holds
      means: With the fix of 3.7, the leader serves the consumer itself.
    - check: --set kafka.profile=kafka-3.4
      verdict: holds
      means: The leader names only ISR members (KAFKA-14372), and a fenced follower leaves the ISR.
config:
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    brokers: 2
    consumerReplica: follower
    unknownFollower: refreshes
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  start: settled
  inFlight: dropped
  prompt: [clients, control, fetches, checkpoints]
  budgets: { brokersRemoved: 1, records: 0, brokerCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0, controllerFailovers: 0, reassignments: 0 }
properties: [clients-recover]
run: { engine: exhaustive }
