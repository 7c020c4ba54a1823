# Violated: Once faults stop, exactly one broker is the controller, if any broker runs. Wrong here: a controller resigns after a failed authentication, and keeps /controller (KAFKA-13461)
# The trace has 1 step.
# See it happen: quorate replay traces/cluster/one-controller-remains.yaml

format: quorate-trace/2
property: one-controller-remains
says: "Once faults stop, exactly one broker is the controller, if any broker runs. Wrong here: a controller resigns after a failed authentication, and keeps /controller (KAFKA-13461)"
model: cluster
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka: { brokers: 2, clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1, exists: true } },
    authenticationFailure: resignation }
  start: settled
  inFlight: kept
  prompt: [ checkpoints ]
  budgets: { sessionExpiries: 0, cuts: 0, brokerCrashes: 0, slowFollowers: 0, records: 0, topicsCreated: 0,
    topicsDeleted: 0, configsAltered: 0, preferredElections: 0, serverCrashes: 0, authenticationFailures: 1,
    controllerMoves: 0 }
found: { by: random, seed: 1, path: "5:0:0", runs: 6, steps: 61, shrunkFrom: 1 }
where: { what: not one controller, controllers: [] }
steps:
  - action: FailAuthentication # 1
    choice: { broker: 1, connection: kept }
    changes:
      budgets.authenticationFailures: 1 → 0
      brokers.1.resignedIn: absent → 1000014
      controllers.1: "{epoch: 1, epochVersion: 1, queue: [], task: none, starting: {}, live… → none"
