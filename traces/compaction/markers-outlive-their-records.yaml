# Violated: A cleaning pass removes a transaction marker only if the log has no batch of that transaction. Wrong here: the cleaner looks for the records of a marker only in its own segment
# The trace has 5 steps.
# See it happen: quorate replay traces/compaction/markers-outlive-their-records.yaml

format: quorate-trace/2
property: markers-outlive-their-records
says: "A cleaning pass removes a transaction marker only if the log has no batch of that transaction. Wrong here: the cleaner looks for the records of a marker only in its own segment"
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ] }
  compaction: { markers: bySegment }
  prompt: [ fetches ]
  budgets: { records: 1, brokerCrashes: 0 }
found: { by: random, seed: 1, path: "4:0:0", runs: 39, steps: 110, shrunkFrom: 5, shortest: true }
where: { broker: 1, offset: 1, data: 0 }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.records: 1 → 0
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
  - action: CleanLog # 3
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches.1.deleteHorizon: absent → 1
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.producers.1: "absent → {epoch: 1, lastData: none, openFrom: none}"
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
      logs.1.batches.1.records: "− {offset: 1, key: k1, value: commit}"
      logs.1.batches.1.deleteHorizon: 1 → absent
      budgets.cleanings: 1 → 0
