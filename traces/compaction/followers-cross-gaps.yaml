# Violated: Once faults stop, each follower reaches the end of its leader's log, and is in the ISR. Wrong here: a follower accepts only a batch that begins at its log end
# The trace has 4 steps, and 1 after faults stop.
# See it happen: quorate replay traces/compaction/followers-cross-gaps.yaml

format: quorate-trace/2
property: followers-cross-gaps
says: "Once faults stop, each follower reaches the end of its leader's log, and is in the ISR. Wrong here: a follower accepts only a batch that begins at its log end"
model: compaction
baseline: defaults-2026
config:
  kafka: { keys: 1 }
  compaction: { gaps: rejected }
  prompt: [ fetches ]
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0 }
found: { by: random, seed: 1, path: "172:0:0", runs: 673, steps: 2600, shrunkFrom: 5 }
where: { broker: 2, offset: 0, end: 2 }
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
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.end: 0 → 1
      logs.1.highWatermark: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}]}"
      budgets.records: 2 → 1
      history.committed: 0 → 1
  - action: Produce # 3
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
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
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], leade…"
      logs.1.dirtyFrom: 0 → 2
      logs.1.snapshot.offset: 0 → 2
      budgets.cleanings: 1 → 0
healing:
  - action: RestartBroker # 1
    choice: { broker: 2 }
    changes:
      down: "[2] → []"
