# kept-empty-batch: Compaction removes the last batch below an open transaction, so a read_committed consumer cannot reach its end offset.
# 1. Two transactions write one record each. The first aborts, so the last stable offset is at the record of the second.
# 2. The cleaner removes the aborted batch. It keeps an empty batch only at the high watermark.
# 3. A read_committed fetch returns nothing, so the consumer stays below the last stable offset until the second transaction ends.
# Fixed: No release has a fix. In the model, the cleaner keeps the last batch of each pass again, as it did before KAFKA-20452.
#
# Violated: kept-empty-batch: Compaction removes the last batch below an open transaction, so a read_committed consumer cannot reach its end offset.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/kept-empty-batch.yaml

format: quorate-trace/2
property: readers-reach-the-end
says: "kept-empty-batch: Compaction removes the last batch below an open transaction, so a read_committed consumer cannot reach its end offset."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional, transactional ] }
  compaction: { lastBatch: atHighWatermark, stableAfterTruncation: cached }
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
found: { by: exhaustive, states: 104, depth: 5, shortest: true }
where: { reader: a reader of broker 1, offset: 0, end: 1 }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.records: 2 → 1
      history.committed: 0 → 1
      history.lastSent: "{} → {1: 0}"
  - action: Produce # 2
    choice: { producer: 2, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v2}], produ…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v2}], produ…"
      budgets.records: 1 → 0
      history.committed: 1 → 2
      history.lastSent: "{1: 0} → {1: 0, 2: 1}"
  - action: EndTransaction # 3
    choice: { producer: 1, result: abort }
    changes:
      logs.1.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: abort}], pr…"
      logs.1.end: 2 → 3
      logs.1.highWatermark: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: abort}], pr…"
      history.committed: 2 → 3
      history.lastSent.1: 0 → 2
  - action: CleanLog # 4
    choice: { broker: 1, rolls: false }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.dirtyFrom: 0 → 1
      logs.1.snapshot.producers.1: "absent → {epoch: 0, lastData: 0, openFrom: 0}"
      logs.1.snapshot.offset: 0 → 1
      budgets.cleanings: 1 → 0
