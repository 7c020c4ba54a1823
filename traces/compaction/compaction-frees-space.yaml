# Violated: A cleaning pass leaves at most one record per key, no aborted record, and no tombstone whose time is up. Wrong here: the cleaner never removes a tombstone
# The trace has 6 steps.
# See it happen: quorate replay traces/compaction/compaction-frees-space.yaml

format: quorate-trace/2
property: compaction-frees-space
says: "A cleaning pass leaves at most one record per key, no aborted record, and no tombstone whose time is up. Wrong here: the cleaner never removes a tombstone"
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1 }
  compaction: { tombstones: never }
  prompt: [ fetches ]
  budgets: { records: 3, brokerCrashes: 0 }
found: { by: random, seed: 1, path: "28:0:0", runs: 355, steps: 1402, shrunkFrom: 6, shortest: true }
where: { broker: 1, offset: 1 }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.records: 3 → 2
      history.committed: 0 → 1
  - action: Produce # 2
    choice: { producer: 1, deletes: [ k0 ], puts: [] }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], lea…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}]}"
      budgets.records: 2 → 1
      history.committed: 1 → 2
  - action: Produce # 3
    choice: { producer: 1, deletes: [], puts: [ k1 ] }
    changes:
      logs.1.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k1, value: v3}], leade…"
      logs.1.end: 2 → 3
      logs.1.highWatermark: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k1, value: v3}]}"
      budgets.records: 1 → 0
      history.committed: 2 → 3
  - action: CleanLog # 4
    choice: { broker: 1, rolls: false }
    changes:
      logs.1.batches: "[{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], lead… → [{first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], le…"
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.offset: 0 → 2
      budgets.cleanings: 2 → 1
  - action: PassDeleteRetention # 5
    choice: {}
    changes:
      now: 0 → 1
      budgets.retentionPeriods: 1 → 0
  - action: CleanLog # 6
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.dirtyFrom: 2 → 3
      logs.1.snapshot.offset: 2 → 3
      budgets.cleanings: 1 → 0
