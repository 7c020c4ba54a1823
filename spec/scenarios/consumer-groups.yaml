# A consumer group with the rules of the latest release, under every fault type.
# Copy it, change what you like (`quorate check FILE`), or try a change first: `quorate check consumer-groups --set group.grain=replicas`.
model: consumer-groups
about: Consumers of both protocols that come and go, static and dynamic, with every fault type
config:
  consumers: { a: { offsetReset: earliest }, b: { offsetReset: earliest }, c: { offsetReset: earliest, starts: later } }
  # How often each may happen in one run. Each run picks a few types at random, and favours larger budgets.
  # Offsets expire only after days: try `--set budgets.offsetExpiries=1`.
  budgets: { consumerStarts: 6, consumerCloses: 6, records: 4, disconnects: 3, offsetExpiries: 0 }
otherBudgets: 2
# The search picks a random entry of each list, and favours earlier ones.
vary:
  protocols:
    - { consumers.a.protocol: consumer, consumers.b.protocol: consumer, consumers.c.protocol: consumer }
    - { consumers.a.assignors: [cooperative-sticky], consumers.b.assignors: [cooperative-sticky], consumers.c.assignors: [cooperative-sticky] }
    - { consumers.a.assignors: [cooperative-sticky], consumers.b.assignors: [cooperative-sticky], consumers.c.protocol: consumer }
    - { consumers.a.protocol: consumer, consumers.a.instanceId: s, consumers.c.instanceId: s }
    - {}
    - { consumers.a.assignors: [sticky], consumers.b.assignors: [sticky], consumers.c.assignors: [sticky] }
    - { consumers.c.assignors: [cooperative-sticky] }
  members:
    - { consumers.b.starts: later }
    - {}
    - { consumers.a.instanceId: s }
    - { consumers.a.instanceId: s, consumers.c.instanceId: s }
    - { consumers.a.starts: later, consumers.b.starts: later }
  commits:
    - { consumers.a.autoCommit: false, consumers.b.autoCommit: false, consumers.c.autoCommit: false, consumers.a.commitOnRevoke: true }
    - {}
  topics:
    - {}
    - { kafka.topics: { orders: { partitions: 2 }, payments: { partitions: 1 } } }
  # Some properties hold only in runs without a fault. Runs without records are shorter.
  faults:
    - { budgets.records: 0, budgets.consumerCrashes: 0, budgets.consumerPauses: 0, budgets.slowPolls: 0, budgets.lateRequests: 0, budgets.coordinatorChanges: 0, budgets.delayedAssignments: 0 }
    - { budgets.records: 0, budgets.consumerCrashes: 0, budgets.slowPolls: 0, budgets.earlyHeartbeats: 0, budgets.delayedAssignments: 0 }
    - {}
    - { budgets.consumerCrashes: 0, budgets.consumerPauses: 0, budgets.slowPolls: 0, budgets.lateRequests: 0, budgets.coordinatorChanges: 0 }
  timing:
    - { prompt: [log, requests, answers, polls] }
    - { prompt: [log, callbacks] }
    - {}
# `check` replays the stored counterexamples too. For these settings, each may use its own value.
tracesMaySet: [kafka.topics, consumers.*.protocol, consumers.*.assignors, consumers.*.instanceId, consumers.*.topics,
  consumers.*.autoCommit, consumers.*.commitOnRevoke, consumers.*.starts]
# Known bugs of the release. `quorate bugs two-owners` explains one.
knownBugs: all
run:
  runs: 2400
  seed: 1
