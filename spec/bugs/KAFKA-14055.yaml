id: KAFKA-14055
system: kafka
says: >-
  The cleaner removes a transaction marker if a later record has the same bytes as its key.
choice:
  compaction.markerKeys: compared
rules: [compaction.marker-keys]
model: compaction
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [transactional], transactionVersion: 1 }
  compaction: { markers: afterTheirRecords }
  budgets: { records: 2, cleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
property: latest-values-survive
length: 5
affected: from 0.11.0
fixed: 3.0.2, 3.1.2, 3.2.1 and 3.3.0
fix: >-
  The cleaner does not look up markers in the offset map.
harm: atomicity
takes: Compaction of transactions with the integer key 0 or 1
workaround: Do not use the 32-bit integers 0 and 1 as keys
symptoms:
  - hanging transaction in a compacted topic
  - committed record is missing from a compacted topic
story:
  - A producer aborts a transaction, and then commits a record whose key is the integer 0.
  - The cleaner removes the abort marker as an old value of that key.
  - A consumer never sees the aborted transaction end, so it skips the committed record too.
source:
  repo: apache/kafka
  commit: 0bc8da7aec8dfb7c61321b22e717a94565f4855d
  path: core/src/main/scala/kafka/log/LogCleaner.scala
sure: high
