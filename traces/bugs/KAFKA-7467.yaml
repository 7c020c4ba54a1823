# KAFKA-7467: A read_committed consumer fails at a control batch whose marker the cleaner has removed.
# 1. A marker raises a producer's epoch. The cleaner removes the records of its transaction, and later the marker.
# 2. The empty control batch stays, because it has that epoch. Each poll fails there.
# Fixed: Consumers, the cleaner and the loaders of producer state and of offsets skip an empty control batch.
#
# Violated: KAFKA-7467: A read_committed consumer fails at a control batch whose marker the cleaner has removed.
# The trace has 6 steps.
# See it happen: quorate replay traces/bugs/KAFKA-7467.yaml

format: quorate-trace/2
property: readers-reach-the-end
says: "KAFKA-7467: A read_committed consumer fails at a control batch whose marker the cleaner has removed."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ] }
  compaction: { emptyMarkers: fatal }
  budgets: { records: 1, cleanings: 3, brokerCrashes: 0 }
found: { by: exhaustive, states: 15, depth: 7, shortest: true }
where: { reader: a reader of broker 1, offset: 0, end: 2 }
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
    choice: { producer: 1, result: abort }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort}], pr…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort}], pr…"
      history.committed: 1 → 2
      history.lastSent.1: 0 → 1
  - action: CleanLog # 3
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.producers.1: "absent → {epoch: 1, lastData: none, openFrom: none}"
      logs.1.snapshot.aborted: '[] → [{producer: "1", first: 0, last: 1}]'
      logs.1.snapshot.offset: 0 → 2
      budgets.cleanings: 3 → 2
  - action: CleanLog # 4
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches.0.deleteHorizon: absent → 1
      logs.1.snapshot.aborted: '[{producer: "1", first: 0, last: 1}] → []'
      budgets.cleanings: 2 → 1
  - action: PassDeleteRetention # 5
    choice: {}
    changes:
      now: 0 → 1
      budgets.retentionPeriods: 1 → 0
  - action: CleanLog # 6
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches.0.records: "[{offset: 1, key: k0, value: abort}] → []"
      logs.1.batches.0.deleteHorizon: 1 → absent
      budgets.cleanings: 1 → 0
