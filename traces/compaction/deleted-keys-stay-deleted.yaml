# Violated: A consumer ends up without a deleted key, if it reaches the tombstone within delete.retention.ms. Wrong here: the first pass removes a tombstone
# The trace has 5 steps.
# See it happen: quorate replay traces/compaction/deleted-keys-stay-deleted.yaml

format: quorate-trace/2
property: deleted-keys-stay-deleted
says: "A consumer ends up without a deleted key, if it reaches the tombstone within delete.retention.ms. Wrong here: the first pass removes a tombstone"
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1 }
  compaction: { tombstones: atOnce }
  prompt: [ fetches ]
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0, reads: 1, brokerCrashes: 0 }
found: { by: random, seed: 1, path: "107:0:0", runs: 454, steps: 1654, shrunkFrom: 5, shortest: true }
where: { reader: the consumer, key: k0, offset: 1, found: v1, expected: "null" }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.records: 2 → 1
      history.committed: 0 → 1
  - action: Produce # 2
    choice: { producer: 1, deletes: [ k0 ], puts: [] }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], lea…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}]}"
      budgets.records: 1 → 0
      history.committed: 1 → 2
  - action: StartConsumer # 3
    choice: {}
    changes:
      consumer: "none → {position: 1, received: [{offset: 0, key: k0, value: v1}]}"
      budgets.reads: 1 → 0
  - action: CleanLog # 4
    choice: { broker: 1, rolls: true }
    changes:
      logs.1.batches: "[{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], lead… → [{first: 1, last: 1, records: [], leaderEpoch: 0}]"
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.offset: 0 → 2
      budgets.cleanings: 1 → 0
  - action: Consume # 5
    choice: {}
    changes:
      consumer.position: 1 → 2
