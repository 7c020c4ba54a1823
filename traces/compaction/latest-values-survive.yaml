# Violated: A consumer ends up with the latest acknowledged value of each key, unless retention has deleted it. Wrong here: an aborted record replaces the value of its key
# The trace has 5 steps.
# See it happen: quorate replay traces/compaction/latest-values-survive.yaml

format: quorate-trace/2
property: latest-values-survive
says: "A consumer ends up with the latest acknowledged value of each key, unless retention has deleted it. Wrong here: an aborted record replaces the value of its key"
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ] }
  compaction: { offsetMap: allRecords }
  prompt: [ fetches ]
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
found: { by: random, seed: 1, path: "30:0:0", runs: 179, steps: 645, shrunkFrom: 5, shortest: true }
where: { reader: a reader of broker 1, key: k0, offset: 0, found: nothing, expected: v1 }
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
    choice: { producer: 1, result: commit }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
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
    choice: { producer: 1, result: abort }
    changes:
      logs.1.batches: "+ {first: 3, last: 3, records: [{offset: 3, key: k0, value: abort}], pr…"
      logs.1.end: 3 → 4
      logs.1.highWatermark: 3 → 4
      written: "+ {first: 3, last: 3, records: [{offset: 3, key: k0, value: abort}], pr…"
      history.committed: 3 → 4
      history.lastSent.1: 2 → 3
  - action: CleanLog # 5
    choice: { broker: 1, rolls: false }
    changes:
      logs.1.batches: "[{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], prod… → [{first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], …"
      logs.1.dirtyFrom: 0 → 3
      logs.1.snapshot.producers.1: "absent → {epoch: 1, lastData: 2, openFrom: 2}"
      logs.1.snapshot.offset: 0 → 3
      budgets.cleanings: 1 → 0
