# deleted-epoch: Retention hides where a leader epoch starts, so a returning replica keeps a transaction open that no other replica has.
# 1. A leader crashes with a transactional record that no follower has.
# 2. The new leader writes another batch at that offset. Retention deletes it, and moves the start of the new epoch past it.
# 3. The old leader returns, and is not told to truncate. It deletes its record too, but the transaction stays open in its producer state.
# Fixed: No release has a fix. In the model, the leader epoch cache keeps the start offsets of deleted epochs.
#
# Violated: deleted-epoch: Retention hides where a leader epoch starts, so a returning replica keeps a transaction open that no other replica has.
# The trace has 7 steps.
# See it happen: quorate replay traces/bugs/deleted-epoch.yaml

format: quorate-trace/2
property: readers-reach-the-end
says: "deleted-epoch: Retention hides where a leader epoch starts, so a returning replica keeps a transaction open that no other replica has."
model: compaction
baseline: defaults-2026
config:
  kafka: { cleanupPolicy: [ delete ], keys: 1, producers: [ transactional, plain ], outageOrder: [ 1 ] }
  compaction: { lastBatch: atHighWatermark, stableAfterTruncation: cached }
  budgets: { records: 3, cleanings: 0, retentionPeriods: 0, retentions: 1 }
found: { by: exhaustive, states: 5075, depth: 8, shortest: true }
where: { reader: a reader of broker 1, offset: 1, end: 2 }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.end: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.records: 3 → 2
      history.lastSent: "{} → {1: 0}"
  - action: CrashBroker # 2
    choice: { broker: 1 }
    changes:
      logs.2.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      leader: 1 → 2
      isr: "[1, 2] → [2]"
      down: "[] → [1]"
      written: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.brokerCrashes: 1 → 0
      history.lastSent: "{1: 0} → {}"
  - action: Produce # 3
    choice: { producer: 2, deletes: [], puts: [ k0 ] }
    changes:
      logs.2.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v2}], leade…"
      logs.2.end: 0 → 1
      logs.2.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v2}]}"
      budgets.records: 2 → 1
      history.committed: 0 → 1
  - action: DeleteOldSegment # 4
    choice: { broker: 2 }
    changes:
      logs.2.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v2}], leade…"
      logs.2.start: 0 → 1
      logs.2.epochs: "[{epoch: 1, startOffset: 0}] → [{epoch: 1, startOffset: 1}]"
      logs.2.dirtyFrom: 0 → 1
      logs.2.snapshot.offset: 0 → 1
      budgets.retentions: 1 → 0
      history.deletedBelow: 0 → 1
  - action: Produce # 5
    choice: { producer: 2, deletes: [], puts: [ k0 ] }
    changes:
      logs.2.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v3}], leade…"
      logs.2.end: 1 → 2
      logs.2.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v3}]}"
      budgets.records: 1 → 0
      history.committed: 1 → 2
  - action: RestartBroker # 6
    choice: { broker: 1 }
    changes:
      down: "[1] → []"
  - action: CatchUp # 7
    choice: { broker: 1 }
    changes:
      logs.1.batches.0.first: 0 → 1
      logs.1.batches.0.last: 0 → 1
      logs.1.batches.0.records: "[{offset: 0, key: k0, value: v1}] → [{offset: 1, key: k0, value: v3}]"
      logs.1.batches.0.producer: '{id: "1", epoch: 0, isTransactional: true} → absent'
      logs.1.batches.0.leaderEpoch: 0 → 1
      logs.1.start: 0 → 1
      logs.1.end: 1 → 2
      logs.1.highWatermark: 0 → 2
      logs.1.epochs: "[{epoch: 0, startOffset: 0}] → [{epoch: 1, startOffset: 1}]"
      logs.1.dirtyFrom: 0 → 1
      logs.1.snapshot.producers.1: "absent → {epoch: 0, lastData: 0, openFrom: 0}"
      logs.1.snapshot.offset: 0 → 1
      isr: "[2] → [1, 2]"
