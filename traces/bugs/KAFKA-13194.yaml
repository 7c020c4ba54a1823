# KAFKA-13194: The cleaner passes the high watermark, so an uncommitted record replaces a committed one.
# 1. The leader has two values of a key, and the later one is above the high watermark. The cleaner removes the earlier one.
# 2. The high watermark passes only the earlier value. Consumers get neither, and the later one can still be truncated.
# Fixed: The cleaner stops at the last stable offset, which is never above the high watermark.
#
# Violated: KAFKA-13194: The cleaner passes the high watermark, so an uncommitted record replaces a committed one.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13194.yaml

format: quorate-trace/2
property: latest-values-survive
says: "KAFKA-13194: The cleaner passes the high watermark, so an uncommitted record replaces a committed one."
model: compaction
baseline: defaults-2026
config:
  compaction: { cleanableEnd: openTransaction }
  budgets: { records: 3, cleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
found: { by: exhaustive, states: 225, depth: 6, shortest: true }
where: { reader: a reader of broker 1, key: k0, offset: 0, found: nothing, expected: v1 }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.end: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.records: 3 → 2
  - action: Produce # 2
    choice: { producer: 1, deletes: [], puts: [ k1 ] }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: v2}], leade…"
      logs.1.end: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: v2}]}"
      budgets.records: 2 → 1
  - action: Produce # 3
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v3}], leade…"
      logs.1.end: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v3}]}"
      budgets.records: 1 → 0
  - action: CleanLog # 4
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.dirtyFrom: 0 → 3
      logs.1.snapshot.offset: 0 → 3
      budgets.cleanings: 1 → 0
  - action: Replicate # 5
    choice: { broker: 2 }
    changes:
      logs.{1,2}.highWatermark: 0 → 2
      logs.2.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: v2}], leade…"
      logs.2.end: 0 → 2
      logs.2.epochs: "[] → [{epoch: 0, startOffset: 1}]"
      history.committed: 0 → 2
