# Exactly-once processing with the rules of the latest release: real rebalances together with transactions, under every fault type.
# Copy it, change what you like (`quorate check FILE`), or try a change first: `quorate check exactly-once --set transactions.afterAbort=readsOn`.
model: exactly-once
about: Instances that consume, transform and produce in transactions while their group rebalances, with every fault type
config:
  consumers: { a: {}, b: {}, c: { starts: later } }
  # How often each may happen in one run. Each run picks a few types at random, and favours larger budgets.
  budgets: { records: 6, consumerStarts: 4, consumerPauses: 3, transactionVersionChanges: 2 }
otherBudgets: 2
# The search picks a random entry of each list, and favours earlier ones.
vary:
  protocols:
    - { consumers.a.protocol: consumer, consumers.b.protocol: consumer, consumers.c.protocol: consumer }
    - {}
    - { consumers.a.assignors: [cooperative-sticky], consumers.b.assignors: [cooperative-sticky], consumers.c.assignors: [cooperative-sticky] }
    - { consumers.a.assignors: [cooperative-sticky], consumers.b.assignors: [cooperative-sticky], consumers.c.protocol: consumer }
  members:
    - {}
    - { consumers.b.starts: later }
    - { consumers.a.instanceId: s }
    - { consumers.a.instanceId: s, consumers.c.instanceId: s, consumers.a.transactionalId: s, consumers.c.transactionalId: s }
  version:
    - { budgets.transactionVersionChanges: 0 }
    - { budgets.transactionVersionChanges: 0, transactions.version: KIP-98 }
    - {}
    - { transactions.version: KIP-98 }
  topics:
    - {}
    - { kafka.topics: { orders: { partitions: 1 } } }
    - { kafka.topics: { orders: { partitions: 1 }, payments: { partitions: 1 } } }
  # Some faults are fatal to a producer, and so end its instance. Most runs go without them.
  faults:
    - { budgets.idExpiries: 0, budgets.transactionTimeouts: 0, budgets.stateWriteTimeouts: 0, budgets.coordinatorChanges: 0, budgets.lateMarkers: 0, budgets.failedSends: 0 }
    - {}
    - { budgets.idExpiries: 0, budgets.coordinatorChanges: 4, budgets.partitionsAdded: 0, budgets.earlyHeartbeats: 0, budgets.delayedAssignments: 0, budgets.disconnects: 0 }
  timing:
    - { prompt: [log, requests, answers, polls, writes] }
    - { prompt: [log, callbacks] }
    - { prompt: [requests, answers, callbacks, polls, heartbeats] }
    - {}
# `check` replays the stored counterexamples too. For these settings, each may use its own value.
tracesMaySet: [kafka.topics, consumers.*.protocol, consumers.*.assignors, consumers.*.instanceId, consumers.*.listener, consumers.*.starts]
# Known bugs of the release. `quorate bugs background-rejoin` explains one.
knownBugs: all
run:
  runs: 360
  seed: 1
