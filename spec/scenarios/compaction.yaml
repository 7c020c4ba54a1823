# A compacted topic with the rules of the latest release: tombstones, transactions and retention, under every fault type.
# Copy it, change what you like (`quorate check FILE`), or try a change first: `quorate check compaction --set kafka.longOutages=false`.
model: compaction
about: A compacted partition whose replicas clean their logs independently, with every fault type
config:
  kafka:
    replication.factor: 3
    min.insync.replicas: 1
    cleanup.policy: compact,delete
    producers: [transactional, plain]
  # How often each may happen in one run. Each run picks a few types at random, and favours larger budgets.
  budgets: { records: 10, cleanings: 10, retentionPeriods: 6, brokerCrashes: 5 }
otherBudgets: 2
# The search picks a random entry of each list, and favours earlier ones.
vary:
  replicas:
    - { kafka.replicationFactor: 2 }
    - {}
    - { kafka.minInsyncReplicas: 2 }
    - { kafka.replicationFactor: 1 }
  producers:
    - {}
    - { kafka.producers: [plain] }
    - { kafka.producers: [idempotent, plain] }
    - { kafka.producers: [transactional, transactional, idempotent] }
  records:
    - {}
    - { kafka.keys: 3, kafka.transactionVersion: 1 }
    - { kafka.batchSize: 2 }
  timing:
    - { prompt: [fetches] }
    - {}
# `check` replays the stored counterexamples too. For these settings, each may use its own value.
tracesMaySet: [kafka.producers]
# Known bugs of the release. `quorate bugs returning-key` explains one.
knownBugs: all
run:
  runs: 1500
  seed: 1
