model: kraft
about: A Raft quorum of three, all of whose members are stopped and started again
report:
  source: https://github.com/ClickHouse/ClickHouse/issues/40540
  happened: All three servers of a Raft quorum were stopped and did not come back. Must a quorum stay alive, or else be recovered manually?
  outcomes:
    - check: --property cluster-heals --set budgets.brokersRemoved=0
      verdict: holds
      means: The three find each other again and elect a leader. Nothing has to be recovered.
    - check: --property partitions-are-led
      verdict: violated
      means: While they are down nothing is decided, so a partition that loses its leader waits.
config:
  kraft: { grain: raft }
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    brokers: 2
    clients: 0
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  sites: { quorum: { processes: [controller1, controller2, controller3], cuts: 0, failures: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, metadata, control, elections, fetches, checkpoints]
  budgets: { brokersRemoved: 1, controllerCrashes: 0, electionTimeouts: 0, brokerCrashes: 0, records: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
