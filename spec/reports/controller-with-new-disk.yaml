model: kraft
about: Three controllers of a dynamic quorum, which get new disks
report:
  source: https://github.com/strimzi/proposals/pull/203
  happened: A controller with a new disk has a new directory id, so the operator has to replace it among the voters.
  outcomes:
    - check: --property cluster-heals
      verdict: violated
      steps: 4
      means: All three controllers run, but two have new disks and are only observers. Nobody is elected any more.
    - check: --property cluster-heals --set budgets.controllerDiskLosses=1 --set budgets.controllerCrashes=1
      verdict: holds
      means: After one new disk, the other two are a majority. Replace that voter before you change the next disk.
config:
  kraft: { grain: voters, spareControllers: 0 }
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    acks: [all, "1", "0"]
    produceRequests: 1
    brokers: 1
    clients: 0
    topics:
      orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
  start: settled
  inFlight: kept
  prompt: [clients, control, elections, checkpoints]
  budgets:
    controllerCrashes: 2
    electionTimeouts: 0
    controllerTailLosses: 0
    voterChanges: 0
    sessionExpiries: 0
    cuts: 0
    brokerCrashes: 0
    slowFollowers: 0
    records: 0
    topicsCreated: 0
    topicsDeleted: 0
    configsAltered: 0
    preferredElections: 0
    controllerDiskLosses: 2
failOn: [controllerDiskLosses]
run: { engine: exhaustive }
