# compacted-epoch: Compaction hides where a leader epoch starts, so a replica keeps a record that was never committed.
# 1. A leader crashes with a record that no follower has. A second broker is down too.
# 2. The new leader compacts away the first batch of its epoch. The second broker catches up, and records too late a start for that epoch.
# 3. The second broker becomes the leader. It tells the first that the old epoch ends after the uncommitted record, so that record stays.
# Fixed: No release has a fix. In the model, a follower that crosses a gap takes the start offsets of epochs from its leader.
#
# Violated: compacted-epoch: Compaction hides where a leader epoch starts, so a replica keeps a record that was never committed.
# The trace has 11 steps.
# See it happen: quorate replay traces/bugs/compacted-epoch.yaml

format: quorate-trace/2
property: replicas-agree-on-keys
says: "compacted-epoch: Compaction hides where a leader epoch starts, so a replica keeps a record that was never committed."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 3, outageOrder: [ 3, 1, 3, 2, 1 ] }
  compaction: { lastBatch: atHighWatermark, stableAfterTruncation: cached }
  budgets: { records: 3, cleanings: 1, retentionPeriods: 0, brokerCrashes: 3 }
found: { by: exhaustive, states: 23696, depth: 12, shortest: true }
where: { reader: a reader of broker 1, other: a reader of broker 3, key: k0, found: v1, expected: nothing }
steps:
  - action: CrashBroker # 1
    choice: { broker: 3 }
    changes:
      isr: "[1, 2, 3] → [1, 2]"
      down: "[] → [3]"
      budgets.brokerCrashes: 3 → 2
  - action: Produce # 2
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.end: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.records: 3 → 2
  - action: CrashBroker # 3
    choice: { broker: 1 }
    changes:
      logs.2.epochs: "[] → [{epoch: 1, startOffset: 0}]"
      leader: 1 → 2
      isr: "[1, 2] → [2]"
      down: "[3] → [1, 3]"
      written: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.brokerCrashes: 2 → 1
  - action: Produce # 4
    choice: { producer: 1, deletes: [], puts: [ k1 ] }
    changes:
      logs.2.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k1, value: v2}], leade…"
      logs.2.end: 0 → 1
      logs.2.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k1, value: v2}]}"
      budgets.records: 2 → 1
      history.committed: 0 → 1
  - action: Produce # 5
    choice: { producer: 1, deletes: [], puts: [ k1 ] }
    changes:
      logs.2.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: v3}], leade…"
      logs.2.end: 1 → 2
      logs.2.highWatermark: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: v3}]}"
      budgets.records: 1 → 0
      history.committed: 1 → 2
  - action: CleanLog # 6
    choice: { broker: 2, rolls: true }
    changes:
      logs.2.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k1, value: v2}], leade…"
      logs.2.dirtyFrom: 0 → 2
      logs.2.snapshot.offset: 0 → 2
      budgets.cleanings: 1 → 0
  - action: RestartBroker # 7
    choice: { broker: 3 }
    changes:
      down: "[1, 3] → [1]"
  - action: CatchUp # 8
    choice: { broker: 3 }
    changes:
      logs.3.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: v3}], leade…"
      logs.3.end: 0 → 2
      logs.3.highWatermark: 0 → 2
      logs.3.epochs: "[] → [{epoch: 1, startOffset: 1}]"
      isr: "[2] → [2, 3]"
  - action: CrashBroker # 9
    choice: { broker: 2 }
    changes:
      logs.3.epochs: "+ {epoch: 2, startOffset: 2}"
      leader: 2 → 3
      isr: "[2, 3] → [3]"
      down: "[1] → [1, 2]"
      budgets.brokerCrashes: 1 → 0
  - action: RestartBroker # 10
    choice: { broker: 1 }
    changes:
      down: "[1, 2] → [2]"
  - action: CatchUp # 11
    choice: { broker: 1 }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: v3}], leade…"
      logs.1.end: 1 → 2
      logs.1.highWatermark: 0 → 2
      logs.1.epochs: "+ {epoch: 1, startOffset: 1}"
      isr: "[3] → [1, 3]"
