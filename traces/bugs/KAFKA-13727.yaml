# KAFKA-13727: Aborted records become visible after the cleaner has compacted only part of a segment.
# 1. The offset map fills up within a segment, before an aborted transaction.
# 2. The cleaner copies the aborted record, but leaves its transaction out of the new index. Consumers treat it as committed.
# Fixed: The cleaner collects the aborted transactions of the whole segment.
#
# Violated: KAFKA-13727: Aborted records become visible after the cleaner has compacted only part of a segment.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/KAFKA-13727.yaml

format: quorate-trace/2
property: aborted-values-stay-hidden
says: "KAFKA-13727: Aborted records become visible after the cleaner has compacted only part of a segment."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ], transactionVersion: 1 }
  compaction: { partialIndex: cleanedPart, lastBatch: atHighWatermark }
  budgets: { cleanings: 0, partialCleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
found: { by: exhaustive, states: 825, depth: 8, shortest: true }
where: { reader: a reader of broker 1, key: k0, offset: 3, outcome: aborted }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.records: 4 → 3
      history.committed: 0 → 1
      history.lastSent: "{} → {1: 0}"
  - action: Produce # 2
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v2}], produ…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v2}], produ…"
      budgets.records: 3 → 2
      history.committed: 1 → 2
      history.lastSent.1: 0 → 1
  - action: EndTransaction # 3
    choice: { producer: 1, result: commit }
    changes:
      logs.1.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k1, value: commit}], p…"
      logs.1.end: 2 → 3
      logs.1.highWatermark: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k1, value: commit}], p…"
      history.committed: 2 → 3
      history.lastSent.1: 1 → 2
  - action: Produce # 4
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 3, last: 3, records: [{offset: 3, key: k0, value: v3}], produ…"
      logs.1.end: 3 → 4
      logs.1.highWatermark: 3 → 4
      written: "+ {first: 3, last: 3, records: [{offset: 3, key: k0, value: v3}], produ…"
      budgets.records: 2 → 1
      history.committed: 3 → 4
      history.lastSent.1: 2 → 3
  - action: EndTransaction # 5
    choice: { producer: 1, result: abort }
    changes:
      logs.1.batches: "+ {first: 4, last: 4, records: [{offset: 4, key: k0, value: abort}], pr…"
      logs.1.end: 4 → 5
      logs.1.highWatermark: 4 → 5
      written: "+ {first: 4, last: 4, records: [{offset: 4, key: k0, value: abort}], pr…"
      history.committed: 4 → 5
      history.lastSent.1: 3 → 4
  - action: Produce # 6
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 5, last: 5, records: [{offset: 5, key: k0, value: v4}], produ…"
      logs.1.end: 5 → 6
      logs.1.highWatermark: 5 → 6
      written: "+ {first: 5, last: 5, records: [{offset: 5, key: k0, value: v4}], produ…"
      budgets.records: 1 → 0
      history.committed: 5 → 6
      history.lastSent.1: 4 → 5
  - action: CleanLogPartly # 7
    choice: { broker: 1 }
    changes:
      logs.1.batches.4.deleteHorizon: absent → 1
      logs.1.dirtyFrom: 0 → 1
      logs.1.snapshot.producers.1: "absent → {epoch: 0, lastData: 3, openFrom: none}"
      logs.1.snapshot.offset: 0 → 5
      budgets.partialCleanings: 1 → 0
