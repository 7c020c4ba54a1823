# KAFKA-8351: The cleaner removes a transaction marker although an earlier segment still has records of that transaction.
# 1. A batch and its marker are in different segments. The cleaner removes the marker after delete.retention.ms.
# 2. On a replica that fetches the log later, that transaction never ends.
# Fixed: The cleaner carries the state of transactions from one segment to the next.
#
# Violated: KAFKA-8351: The cleaner removes a transaction marker although an earlier segment still has records of that transaction.
# The trace has 5 steps.
# See it happen: quorate replay traces/bugs/KAFKA-8351.yaml

format: quorate-trace/2
property: markers-outlive-their-records
says: "KAFKA-8351: The cleaner removes a transaction marker although an earlier segment still has records of that transaction."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ], transactionVersion: 1 }
  compaction: { markers: bySegment, lastBatch: atHighWatermark }
  budgets: { records: 1, brokerCrashes: 0 }
found: { by: exhaustive, states: 14, depth: 6, shortest: true }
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
      logs.1.batches.0.records: "[{offset: 0, key: k0, value: v1}] → []"
      logs.1.batches.1.deleteHorizon: absent → 1
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.producers.1: "absent → {epoch: 0, lastData: 0, openFrom: none}"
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
      logs.1.batches.1.records: "[{offset: 1, key: k0, value: abort}] → []"
      logs.1.batches.1.deleteHorizon: 1 → absent
      budgets.cleanings: 1 → 0
