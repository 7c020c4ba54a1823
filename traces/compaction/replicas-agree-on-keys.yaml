# Violated: A read_committed consumer ends up with the same keys and values on each in-sync replica. Wrong here: a replica compacts the records of an open transaction
# The trace has 4 steps.
# See it happen: quorate replay traces/compaction/replicas-agree-on-keys.yaml

format: quorate-trace/2
property: replicas-agree-on-keys
says: "A read_committed consumer ends up with the same keys and values on each in-sync replica. Wrong here: a replica compacts the records of an open transaction"
model: compaction
baseline: defaults-2026
config:
  kafka: { keys: 1, producers: [ transactional ] }
  compaction: { cleanableEnd: highWatermark }
  prompt: [ fetches ]
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
found: { by: random, seed: 1, path: "151:0:0", runs: 652, steps: 2324, shrunkFrom: 4, shortest: true }
where: { reader: a reader of broker 2, other: a reader of broker 1, key: k0, found: v1, expected: nothing }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.{1,2}.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.{1,2}.end: 0 → 1
      logs.{1,2}.highWatermark: 0 → 1
      logs.2.epochs: "[] → [{epoch: 0, startOffset: 0}]"
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.records: 2 → 1
      history.committed: 0 → 1
      history.lastSent: "{} → {1: 0}"
  - action: EndTransaction # 2
    choice: { producer: 1, result: commit }
    changes:
      logs.{1,2}.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
      logs.{1,2}.end: 1 → 2
      logs.{1,2}.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
      history.committed: 1 → 2
      history.lastSent.1: 0 → 1
  - action: Produce # 3
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.{1,2}.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      logs.{1,2}.end: 2 → 3
      logs.{1,2}.highWatermark: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      budgets.records: 1 → 0
      history.committed: 2 → 3
      history.lastSent.1: 1 → 2
  - action: CleanLog # 4
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.dirtyFrom: 0 → 3
      logs.1.snapshot.producers.1: "absent → {epoch: 1, lastData: 2, openFrom: 2}"
      logs.1.snapshot.offset: 0 → 3
      budgets.cleanings: 1 → 0
