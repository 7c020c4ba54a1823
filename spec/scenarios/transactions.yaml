# Kafka's transactions with the rules of the latest release, under every fault type. Each partition is one log here.
# `transactions-kraft` and `transactions-zookeeper` have brokers with replicas.
# Copy it, change what you like (`quorate check FILE`), or try a change first: `quorate check transactions --set kafka.profile=3.9`.
model: transactions
about: Transactional producers of both protocols, their coordinator and an application that commits offsets, with every fault type

config:
  transactions: { isolationLevel: read_committed, offsetReset: earliest }
  # How often each may happen in one run. Each run picks a few types at random, and favours larger budgets.
  budgets:
    transactionsBegun: 6
    coordinatorChanges: 4
    producerStarts: 3
    transactionVersionChanges: 3
otherBudgets: 2

# The search picks a random entry of each list, and favours earlier ones.
vary:
  work:
    - { kafka.partitions: 2, transactions.recordsPerTransaction: 2 }
    - { kafka.partitions: 1, transactions.recordsPerTransaction: 1 }
    - { kafka.partitions: 1, transactions.application: exactly-once, budgets.transactionsBegun: 0 }
    - { kafka.partitions: 1, transactions.application: commits-offsets, budgets.transactionsBegun: 0 }
    - { kafka.partitions: 1, transactions.application: auto-commit, budgets.transactionsBegun: 0 }
  producers:
    - { transactions.producers: [{ protocol: KIP-890 }, { protocol: KIP-98 }] }
    - { transactions.producers: [{ protocol: KIP-98 }, { protocol: KIP-890 }] }
    - { transactions.producers: [{ protocol: KIP-890 }, { protocol: KIP-890 }] }
    - { transactions.producers: [{ protocol: KIP-98 }, { protocol: KIP-98 }], transactions.version: KIP-98 }
    - { transactions.producers: [{ transactionalId: a }, { transactionalId: b }] }
  # Some faults are fatal to a producer, which ends the run. Half of the runs go without them.
  faults:
    - {}
    - { budgets.producerCrashes: 0, budgets.idExpiries: 0, budgets.transactionTimeouts: 0 }
    - { budgets.producerCrashes: 0, budgets.idExpiries: 0, budgets.transactionTimeouts: 0, budgets.coordinatorChanges: 0 }
  features:
    - {}
    - { prompt: [answers, partitions, verification] }
    - { transactions.maxEpoch: 3 }
  upgrades:
    - { budgets.transactionVersionChanges: 0 }
    - {}
    - { transactions.version: KIP-98 }

# `check` replays the stored counterexamples too. For these settings, each may use its own value.
tracesMaySet: [kafka.partitions, transactions.producers, transactions.recordsPerTransaction, transactions.maxEpoch]

# Known bugs of the release. `quorate bugs torn-transaction` explains one.
knownBugs:
  - unlisted-partition
  - torn-transaction
  - returning-producer
  - aborted-successor
  - revived-producer
  - last-epoch-retry
  - late-marker
  - inherited-guard
  - stale-sequence
  - unwritable-state
  - early-switch
  - KAFKA-17754

run:
  runs: 3000
  seed: 1
