# KAFKA-7190: A broker forgets an active producer when retention deletes its last batch.
# 1. An idempotent producer writes a batch, and retention deletes it.
# 2. The broker drops the producer state too. It can no longer recognise a retry, or check the next sequence number.
# Fixed: A broker keeps the state of a producer until its id expires (KIP-360).
#
# Violated: KAFKA-7190: A broker forgets an active producer when retention deletes its last batch.
# The trace has 2 steps.
# See it happen: quorate replay traces/bugs/KAFKA-7190.yaml

format: quorate-trace/2
property: producers-are-remembered
says: "KAFKA-7190: A broker forgets an active producer when retention deletes its last batch."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, cleanupPolicy: [ delete ], keys: 1, producers: [ idempotent ], producerState: refused }
  compaction: { lastBatch: atHighWatermark }
  budgets: { records: 1, cleanings: 0, retentionPeriods: 0, retentions: 1, brokerCrashes: 0 }
found: { by: exhaustive, states: 3, depth: 3, shortest: true }
where: { broker: 1, producer: "1", offset: 0 }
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
  - action: DeleteOldSegment # 2
    choice: { broker: 1 }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.start: 0 → 1
      logs.1.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 0, startOffset: 1}]"
      logs.1.dirtyFrom: 0 → 1
      logs.1.snapshot.offset: 0 → 1
      budgets.retentions: 1 → 0
      history.deletedBelow: 0 → 1
