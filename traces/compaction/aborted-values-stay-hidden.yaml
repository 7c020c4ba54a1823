# Violated: A read_committed consumer receives no record of an aborted or open transaction. Wrong here: a follower misses an abort marker, which a record with the same key has replaced
# The trace has 9 steps.
# See it happen: quorate replay traces/compaction/aborted-values-stay-hidden.yaml

format: quorate-trace/2
property: aborted-values-stay-hidden
says: "A read_committed consumer receives no record of an aborted or open transaction. Wrong here: a follower misses an abort marker, which a record with the same key has replaced"
model: compaction
baseline: defaults-2026
config:
  kafka: { keys: 1, producers: [ transactional ] }
  compaction: { markerKeys: compared }
  prompt: [ fetches ]
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0 }
found: { by: random, seed: 1, path: "623:0:0", runs: 1872, steps: 10429, shrunkFrom: 10, shortest: true }
where: { reader: a reader of broker 1, key: k0, offset: 0, outcome: aborted }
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
  - action: CrashBroker # 2
    choice: { broker: 1 }
    changes:
      logs.2.epochs: "+ {epoch: 1, startOffset: 1}"
      leader: 1 → 2
      isr: "[1, 2] → [2]"
      down: "[] → [1]"
      budgets.brokerCrashes: 1 → 0
  - action: EndTransaction # 3
    choice: { producer: 1, result: abort }
    changes:
      logs.2.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort}], pr…"
      logs.2.end: 1 → 2
      logs.2.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort}], pr…"
      history.committed: 1 → 2
      history.lastSent.1: 0 → 1
  - action: Produce # 4
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.2.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      logs.2.end: 2 → 3
      logs.2.highWatermark: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      budgets.records: 1 → 0
      history.committed: 2 → 3
      history.lastSent.1: 1 → 2
  - action: EndTransaction # 5
    choice: { producer: 1, result: commit }
    changes:
      logs.2.batches: "+ {first: 3, last: 3, records: [{offset: 3, key: k1, value: commit}], p…"
      logs.2.end: 3 → 4
      logs.2.highWatermark: 3 → 4
      written: "+ {first: 3, last: 3, records: [{offset: 3, key: k1, value: commit}], p…"
      history.committed: 3 → 4
      history.lastSent.1: 2 → 3
  - action: CleanLog # 6
    choice: { broker: 2, rolls: false }
    changes:
      logs.2.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…  − {first: 1, last: 1, records: [{offset: 1, key: k0, value: abort…"
      logs.2.dirtyFrom: 0 → 3
      logs.2.snapshot.producers.1: "absent → {epoch: 1, lastData: 2, openFrom: 2}"
      logs.2.snapshot.aborted: "[] → [{producer: 1, first: 0, last: 1}]"
      logs.2.snapshot.offset: 0 → 3
      budgets.cleanings: 1 → 0
  - action: RestartBroker # 7
    choice: { broker: 1 }
    changes:
      down: "[1] → []"
  - action: CatchUp # 8
    choice: { broker: 1 }
    changes:
      logs.1.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      logs.1.end: 1 → 3
      logs.1.highWatermark: 1 → 3
      logs.1.epochs: "+ {epoch: 1, startOffset: 2}"
  - action: CatchUp # 9
    choice: { broker: 1 }
    changes:
      logs.1.batches: "+ {first: 3, last: 3, records: [{offset: 3, key: k1, value: commit}], p…"
      logs.1.end: 3 → 4
      logs.1.highWatermark: 3 → 4
      isr: "[2] → [1, 2]"
