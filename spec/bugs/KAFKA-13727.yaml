id: KAFKA-13727
system: kafka
says: >-
  Aborted records become visible after the cleaner has compacted only part of a segment.
choice:
  compaction.partialIndex: cleanedPart
rules: [compaction.full-offset-map]
model: compaction
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [transactional], transactionVersion: 1 }
  budgets: { records: 4, cleanings: 0, partialCleanings: 1, retentionPeriods: 0, brokerCrashes: 0 }
property: aborted-values-stay-hidden
length: 7
affected: from 0.11.0
fixed: 2.8.2, 3.0.2, 3.1.1 and 3.2.0
fix: >-
  The cleaner collects the aborted transactions of the whole segment.
harm: atomicity
takes: Compaction of transactions, with a full offset map
workaround: Raise log.cleaner.dedupe.buffer.size
symptoms:
  - aborted records are visible with read_committed in a compacted topic
story:
  - The offset map fills up within a segment, before an aborted transaction.
  - The cleaner copies the aborted record, but leaves its transaction out of the new index. Consumers treat it as committed.
source:
  repo: apache/kafka
  commit: 76d287c96771159d9b86dcf2fa193ff69198dd5b
  path: core/src/main/scala/kafka/log/LogCleaner.scala
sure: high
