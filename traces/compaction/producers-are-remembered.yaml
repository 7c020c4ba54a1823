# Violated: Each in-sync replica recognises a retry of a producer's last batch, until the producer's id expires. Wrong here: the cleaner removes the last batch of an active producer
# The trace has 6 steps.
# See it happen: quorate replay traces/compaction/producers-are-remembered.yaml

format: quorate-trace/2
property: producers-are-remembered
says: "Each in-sync replica recognises a retry of a producer's last batch, until the producer's id expires. Wrong here: the cleaner removes the last batch of an active producer"
model: compaction
baseline: defaults-2026
config:
  kafka: { keys: 1, producers: [ idempotent, plain ] }
  compaction: { producerBatch: removed }
  prompt: [ fetches ]
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0 }
found: { by: random, seed: 1, path: "316:0:0", runs: 951, steps: 3836, shrunkFrom: 6, shortest: true }
where: { broker: 2, producer: "1", offset: 0 }
steps:
  - action: CrashBroker # 1
    choice: { broker: 2 }
    changes:
      isr: "[1, 2] → [1]"
      down: "[] → [2]"
      budgets.brokerCrashes: 1 → 0
  - action: Produce # 2
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.records: 2 → 1
      history.committed: 0 → 1
      history.lastSent: "{} → {1: 0}"
  - action: Produce # 3
    choice: { producer: 2, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v2}], leade…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v2}]}"
      budgets.records: 1 → 0
      history.committed: 1 → 2
  - action: CleanLog # 4
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.producers.1: "absent → {epoch: 0, lastData: 0, openFrom: none}"
      logs.1.snapshot.offset: 0 → 2
      budgets.cleanings: 1 → 0
  - action: RestartBroker # 5
    choice: { broker: 2 }
    changes:
      down: "[2] → []"
  - action: CatchUp # 6
    choice: { broker: 2 }
    changes:
      logs.2.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: v2}], leade…"
      logs.2.end: 0 → 2
      logs.2.highWatermark: 0 → 2
      logs.2.epochs: "[] → [{epoch: 0, startOffset: 1}]"
      isr: "[1] → [1, 2]"
