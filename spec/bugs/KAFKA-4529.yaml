id: KAFKA-4529
system: kafka
says: >-
  The cleaner removes a tombstone before delete.retention.ms has passed, so a consumer keeps a deleted key.
choice:
  compaction.tombstones: atOnce
rules: [compaction.tombstones]
model: compaction
config:
  kafka: { replicationFactor: 1, keys: 1 }
  budgets: { records: 2, cleanings: 1, reads: 1, retentionPeriods: 0, brokerCrashes: 0 }
property: deleted-keys-stay-deleted
length: 5
affected: 0.10.1.0
fixed: 0.10.1.1 and 0.10.2.0
fix: >-
  The cleaner compares the modification times of segments, and not the timestamps of their records.
harm: divergence
takes: Compaction of tombstones with old timestamps
symptoms:
  - consumer misses a tombstone in a compacted topic
story:
  - A consumer reads a value, and then its key is deleted.
  - One pass removes both the value and the tombstone. The consumer reads on, and never learns of the deletion.
source:
  repo: apache/kafka
  commit: a9687bc0d8ddab27c83f7e6f3e87d9e74e32c8df
  path: core/src/main/scala/kafka/log/LogCleaner.scala
sure: medium
because: >-
  Records have no timestamps here, so the old rule treats every tombstone as old.
