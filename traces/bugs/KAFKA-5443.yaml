# KAFKA-5443: A consumer fetches the same batch for ever if compaction has removed its last record, as in old kafkajs and kafka-python.
# 1. The cleaner removes the last record of a batch, which keeps its last offset.
# 2. The consumer finds no new record in that batch, and fetches from the same offset again.
# Fixed: The consumer continues after the last offset of the batch. The Java client was fixed before its release, and other libraries years later.
#
# Violated: KAFKA-5443: A consumer fetches the same batch for ever if compaction has removed its last record, as in old kafkajs and kafka-python.
# The trace has 4 steps.
# See it happen: quorate replay traces/bugs/KAFKA-5443.yaml

format: quorate-trace/2
property: readers-reach-the-end
says: "KAFKA-5443: A consumer fetches the same batch for ever if compaction has removed its last record, as in old kafkajs and kafka-python."
model: compaction
baseline: defaults-2026
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [ transactional ], transactionVersion: 1 }
  compaction: { lastBatch: atHighWatermark, nextOffset: afterRecord }
  budgets: { records: 1, cleanings: 1, retentionPeriods: 0, reads: 1, brokerCrashes: 0 }
found: { by: exhaustive, states: 14, depth: 5, shortest: true }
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
