# returning-key: A replica that is away for longer than delete.retention.ms misses a tombstone or a transaction marker.
# 1. A broker replicates a value, and crashes.
# 2. The key is deleted. The leader's cleaner removes the value, and after delete.retention.ms the tombstone too.
# 3. The broker returns, fetches what is left, and joins the ISR. It still has the value, and serves it once it leads.
# Fixed: No release has a fix. In the model, a tombstone or a marker stays until all replicas have removed the records that it applies to.
#
# Violated: returning-key: A replica that is away for longer than delete.retention.ms misses a tombstone or a transaction marker.
# The trace has 8 steps.
# See it happen: quorate replay traces/bugs/returning-key.yaml

format: quorate-trace/2
property: deleted-keys-stay-deleted
says: "returning-key: A replica that is away for longer than delete.retention.ms misses a tombstone or a transaction marker."
model: compaction
baseline: defaults-2026
config:
  kafka: { keys: 1 }
  compaction: { stableAfterTruncation: cached }
  prompt: [ fetches ]
  budgets: { records: 2 }
found: { by: exhaustive, states: 515, depth: 9, shortest: true }
where: { reader: a reader of broker 1, key: k0, offset: 1, found: v1, expected: "null" }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.{1,2}.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.{1,2}.end: 0 → 1
      logs.{1,2}.highWatermark: 0 → 1
      logs.2.epochs: "[] → [{epoch: 0, startOffset: 0}]"
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.records: 2 → 1
      history.committed: 0 → 1
  - action: CrashBroker # 2
    choice: { broker: 1 }
    changes:
      logs.2.epochs: "+ {epoch: 1, startOffset: 1}"
      leader: 1 → 2
      isr: "[1, 2] → [2]"
      down: "[] → [1]"
      budgets.brokerCrashes: 1 → 0
  - action: Produce # 3
    choice: { producer: 1, deletes: [ k0 ], puts: [] }
    changes:
      logs.2.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], lea…"
      logs.2.end: 1 → 2
      logs.2.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k0, value: none}]}"
      budgets.records: 1 → 0
      history.committed: 1 → 2
  - action: CleanLog # 4
    choice: { broker: 2, rolls: true }
    changes:
      logs.2.batches: "[{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], lead… → [{first: 1, last: 1, records: [{offset: 1, key: k0, value: none}], le…"
      logs.2.dirtyFrom: 0 → 2
      logs.2.snapshot.offset: 0 → 2
      budgets.cleanings: 2 → 1
  - action: PassDeleteRetention # 5
    choice: {}
    changes:
      now: 0 → 1
      budgets.retentionPeriods: 1 → 0
  - action: CleanLog # 6
    choice: { broker: 2, rolls: true }
    changes:
      logs.2.batches.0.records: "[{offset: 1, key: k0, value: none}] → []"
      logs.2.batches.0.deleteHorizon: 1 → absent
      budgets.cleanings: 1 → 0
  - action: RestartBroker # 7
    choice: { broker: 1 }
    changes:
      down: "[1] → []"
  - action: CatchUp # 8
    choice: { broker: 1 }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [], leaderEpoch: 1}"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 1 → 2
      logs.1.epochs: "+ {epoch: 1, startOffset: 1}"
      isr: "[2] → [1, 2]"
