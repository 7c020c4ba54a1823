# reopened-transaction: A restarted follower compacts an open transaction as if it were committed, and so loses the committed value of a key.
# 1. A transaction overwrites a committed value, and aborts. The leader crashes before a follower has the marker.
# 2. The former leader loads its log, in which no transaction is open. It then truncates the marker, but keeps its last stable offset.
# 3. Before the next fetch, its cleaner replaces the committed value by the record of the transaction. That replica joins the ISR without the key.
# Fixed: No release has a fix. In the model, each truncation recomputes the last stable offset, as it did before KAFKA-12554.
#
# Violated: reopened-transaction: A restarted follower compacts an open transaction as if it were committed, and so loses the committed value of a key.
# The trace has 16 steps.
# See it happen: quorate replay traces/bugs/reopened-transaction.yaml

format: quorate-trace/2
property: latest-values-survive
says: "reopened-transaction: A restarted follower compacts an open transaction as if it were committed, and so loses the committed value of a key."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 3, keys: 1, producers: [ transactional ], outageOrder: [ 1 ] }
  compaction: { lastBatch: atHighWatermark, stableAfterTruncation: cached }
  budgets: { records: 3, cleanings: 1, retentionPeriods: 0 }
found: { by: exhaustive, states: 144571, depth: 17, shortest: true }
where: { reader: a reader of broker 1, key: k0, offset: 0, found: nothing, expected: v1 }
steps:
  - action: Produce # 1
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.end: 0 → 1
      written: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      budgets.records: 3 → 2
      history.lastSent: "{} → {1: 0}"
  - action: Replicate # 2
    choice: { broker: 2 }
    changes:
      logs.2.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.2.end: 0 → 1
      logs.2.epochs: "[] → [{epoch: 0, startOffset: 0}]"
  - action: Replicate # 3
    choice: { broker: 3 }
    changes:
      logs.{1,3}.highWatermark: 0 → 1
      logs.3.batches: "+ {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.3.end: 0 → 1
      logs.3.epochs: "[] → [{epoch: 0, startOffset: 0}]"
      history.committed: 0 → 1
  - action: EndTransaction # 4
    choice: { producer: 1, result: commit }
    changes:
      logs.1.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
      logs.1.end: 1 → 2
      written: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
      history.lastSent.1: 0 → 1
  - action: Replicate # 5
    choice: { broker: 2 }
    changes:
      logs.2.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
      logs.2.end: 1 → 2
      logs.2.highWatermark: 0 → 1
  - action: Replicate # 6
    choice: { broker: 3 }
    changes:
      logs.{1,3}.highWatermark: 1 → 2
      logs.3.batches: "+ {first: 1, last: 1, records: [{offset: 1, key: k1, value: commit}], p…"
      logs.3.end: 1 → 2
      history.committed: 1 → 2
  - action: Produce # 7
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      logs.1.end: 2 → 3
      written: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      budgets.records: 2 → 1
      history.lastSent.1: 1 → 2
  - action: Produce # 8
    choice: { producer: 1, deletes: [], puts: [ k0 ] }
    changes:
      logs.1.batches: "+ {first: 3, last: 3, records: [{offset: 3, key: k0, value: v3}], produ…"
      logs.1.end: 3 → 4
      written: "+ {first: 3, last: 3, records: [{offset: 3, key: k0, value: v3}], produ…"
      budgets.records: 1 → 0
      history.lastSent.1: 2 → 3
  - action: EndTransaction # 9
    choice: { producer: 1, result: abort }
    changes:
      logs.1.batches: "+ {first: 4, last: 4, records: [{offset: 4, key: k0, value: abort}], pr…"
      logs.1.end: 4 → 5
      written: "+ {first: 4, last: 4, records: [{offset: 4, key: k0, value: abort}], pr…"
      history.lastSent.1: 3 → 4
  - action: Replicate # 10
    choice: { broker: 2 }
    changes:
      logs.2.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      logs.2.end: 2 → 3
      logs.2.highWatermark: 1 → 2
  - action: Replicate # 11
    choice: { broker: 2 }
    changes:
      logs.2.batches: "+ {first: 3, last: 3, records: [{offset: 3, key: k0, value: v3}], produ…"
      logs.2.end: 3 → 4
  - action: Replicate # 12
    choice: { broker: 3 }
    changes:
      logs.{1,3}.highWatermark: 2 → 3
      logs.3.batches: "+ {first: 2, last: 2, records: [{offset: 2, key: k0, value: v2}], produ…"
      logs.3.end: 2 → 3
      history.committed: 2 → 3
  - action: CrashBroker # 13
    choice: { broker: 1 }
    changes:
      logs.2.highWatermark: 2 → 3
      logs.2.epochs: "+ {epoch: 1, startOffset: 4}"
      leader: 1 → 2
      isr: "[1, 2, 3] → [2, 3]"
      down: "[] → [1]"
      written: "[{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], prod… → [{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], prod…"
      budgets.brokerCrashes: 1 → 0
      history.lastSent: "{1: 4} → {}"
  - action: RestartBroker # 14
    choice: { broker: 1 }
    changes:
      logs.1.batches: "[{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], prod… → [{first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], prod…"
      logs.1.end: 5 → 4
      logs.1.staleUnstable: absent → 5
      down: "[1] → []"
  - action: CleanLog # 15
    choice: { broker: 1, rolls: false }
    changes:
      logs.1.batches: "− {first: 0, last: 0, records: [{offset: 0, key: k0, value: v1}], produ…"
      logs.1.dirtyFrom: 0 → 3
      logs.1.snapshot.producers.1: "absent → {epoch: 1, lastData: 2, openFrom: 2}"
      logs.1.snapshot.offset: 0 → 3
      budgets.cleanings: 1 → 0
  - action: CatchUp # 16
    choice: { broker: 1 }
    changes:
      logs.1.staleUnstable: 5 → absent
      isr: "[2, 3] → [1, 2, 3]"
