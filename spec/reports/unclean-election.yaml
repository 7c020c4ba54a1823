model: cluster
about: A leader that is alone in the ISR and fails
report:
  source: https://github.com/zalando-nakadi/bubuku/pull/151
  happened: A team had unclean leader election on, because brokers used to lose their disks. Now the disks survive, and it turns the setting off.
  outcomes:
    - check: --goal an-unclean-election-loses-a-record --set kafka.uncleanElection=on
      verdict: reached
      means: A replica outside the ISR leads, and a record that was acknowledged with acks=all is gone.
    - check: --property acknowledged-records-survive
      verdict: holds
      means: Without unclean election no acknowledged record is lost.
    - check: --property partitions-are-led
      verdict: violated
      means: The price is that the partition waits for its last leader.
config:
  zookeeper: { servers: 1 }
  kafka:
    producer: givesUp
    produceRequests: 1
    autoLeaderRebalance: false
    brokers: 2
    acks: ["all"]
    consumer: idle
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  inFlight: dropped
  prompt: [clients, zookeeper, control, checkpoints]
  budgets: { brokerCrashes: 1, records: 1, serverCrashes: 0, sessionExpiries: 0, cuts: 0, slowFollowers: 1, controllerMoves: 0, topicsCreated: 0, topicsDeleted: 0, configsAltered: 0, preferredElections: 0 }
run: { engine: exhaustive }
