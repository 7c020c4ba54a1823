# KAFKA-14055: The cleaner removes a transaction marker if a later record has the same bytes as its key.
# 1. A producer aborts a transaction, and then commits a record whose key is the integer 0.
# 2. The cleaner removes the abort marker as an old value of that key.
# 3. A consumer never sees the aborted transaction end, so it skips the committed record too.
# Fixed: The cleaner does not look up markers in the offset map.
#
# Violated: KAFKA-14055: The cleaner removes a transaction marker if a later record has the same bytes as its key.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-14055.yaml

format: quorate-trace/2
property: latest-values-survive
says: "KAFKA-14055: The cleaner removes a transaction marker if a later record has the same bytes as its key."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ], transactionVersion: 1 }
  compaction: { markerKeys: compared, lastBatch: atHighWatermark }
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
found: { by: exhaustive, states: 57, depth: 6, shortest: true }
where: { reader: a reader of broker 1, key: k0, offset: 2, found: nothing, expected: v2 }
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
  - action: EndTransaction # 2
    choice: { producer: 1, result: abort }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort}], pr…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort}], pr…"
      history.committed: 1 → 2
      history.lastSent.1: 0 → 1
  - action: Produce # 3
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      logs.1.end: 2 → 3
      logs.1.highWatermark: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      budgets.records: 1 → 0
      history.committed: 2 → 3
      history.lastSent.1: 1 → 2
  - action: EndTransaction # 4
    choice: { producer: 1, result: commit }
    changes:
      logs.1.batches: "+ {first: 3, last: 3, records: [{offset: 3, key: k1, value: commit}], p…"
      logs.1.end: 3 → 4
      logs.1.highWatermark: 3 → 4
      written: "+ {first: 3, last: 3, records: [{offset: 3, key: k1, value: commit}], p…"
      history.committed: 3 → 4
      history.lastSent.1: 2 → 3
  - action: CleanLog # 5
    choice: { broker: 1, rolls: false }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…  − {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort…"
      logs.1.dirtyFrom: 0 → 3
      logs.1.snapshot.producers.1: "absent → {epoch: 0, lastData: 2, openFrom: 2}"
      logs.1.snapshot.aborted: '[] → [{producer: "1", first: 0, last: 1}]'
      logs.1.snapshot.offset: 0 → 3
      budgets.cleanings: 1 → 0
