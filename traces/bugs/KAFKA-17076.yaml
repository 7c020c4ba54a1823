# KAFKA-17076: Compaction removes the last batch of a log, so a reader never reaches the end offset.
# 1. A tombstone is the last record before an empty active segment. The cleaner removes its batch after delete.retention.ms.
# 2. A fetch from that offset returns nothing, so neither a consumer nor a new replica gets to the log end offset.
# Fixed: The cleaner keeps the last batch of each pass, even if it is empty.
#
# Violated: KAFKA-17076: Compaction removes the last batch of a log, so a reader never reaches the end offset.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-17076.yaml

format: quorate-trace/2
property: readers-reach-the-end
says: "KAFKA-17076: Compaction removes the last batch of a log, so a reader never reaches the end offset."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1 }
  compaction: { lastBatch: removed }
  budgets: { records: 2, brokerCrashes: 0 }
found: { by: exhaustive, states: 14, depth: 6, shortest: true }
where: { reader: a reader of broker 1, offset: 0, end: 2 }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.records: 2 → 1
      history.committed: 0 → 1
  - action: Produce # 2
    choice: { producer: 1, deletes: [ k0 ], puts: [] }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], lea…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}]}"
      budgets.records: 1 → 0
      history.committed: 1 → 2
  - action: CleanLog # 3
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches: "[{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], lead… → [{first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], le…"
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.offset: 0 → 2
      budgets.cleanings: 2 → 1
  - action: PassDeleteRetention # 4
    choice: {}
    changes:
      now: 0 → 1
      budgets.retentionPeriods: 1 → 0
  - action: CleanLog # 5
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches: "− {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], lea…"
      budgets.cleanings: 1 → 0
