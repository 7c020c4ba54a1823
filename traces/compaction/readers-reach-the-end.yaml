# Violated: On each in-sync replica, a read_committed consumer gets past all finished transactions and all gaps. Wrong here: a consumer does not get past an empty batch
# The trace has 4 steps.
# See it happen: quorate replay traces/compaction/readers-reach-the-end.yaml

format: quorate-trace/2
property: readers-reach-the-end
says: "On each in-sync replica, a read_committed consumer gets past all finished transactions and all gaps. Wrong here: a consumer does not get past an empty batch"
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ], transactionVersion: 1 }
  compaction: { lastBatch: atHighWatermark, stableAfterTruncation: cached, nextOffset: afterRecord }
  prompt: [ fetches ]
  budgets: { records: 1, cleanings: 1, retentionPeriods: 0, reads: 1, brokerCrashes: 0 }
found: { by: random, seed: 1, path: "17:0:0", runs: 82, steps: 312, shrunkFrom: 4, shortest: true }
where: { reader: the consumer, offset: 0, end: 2 }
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
    choice: { broker: 1, rolls: false }
    changes:
      logs.1.batches.0.records: "[{offset: 0, key: k0, value: v1}] → []"
      logs.1.dirtyFrom: 0 → 1
      logs.1.snapshot.producers.1: "absent → {epoch: 0, lastData: 0, openFrom: 0}"
      logs.1.snapshot.offset: 0 → 1
      budgets.cleanings: 1 → 0
  - action: StartConsumer # 4
    choice: {}
    changes:
      consumer: "none → {position: 0, received: []}"
      budgets.reads: 1 → 0
