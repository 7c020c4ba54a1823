id: KAFKA-8351
system: kafka
says: >-
  The cleaner removes a transaction marker although an earlier segment still has records of that transaction.
choice:
  compaction.markers: bySegment
rules: [compaction.markers]
model: compaction
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [transactional], transactionVersion: 1 }
  budgets: { records: 1, cleanings: 2, brokerCrashes: 0 }
property: markers-outlive-their-records
length: 5
affected: from 0.11.0
fixed: 2.2.2 and 2.3.0
fix: >-
  The cleaner carries the state of transactions from one segment to the next.
harm: atomicity
takes: Compaction of a transaction that spans segments
symptoms:
  - hanging transaction in a compacted topic
story:
  - A batch and its marker are in different segments. The cleaner removes the marker after delete.retention.ms.
  - On a replica that fetches the log later, that transaction never ends.
source:
  repo: apache/kafka
  commit: 6afb0ca735cd5c1a559d496247559d21bcadcb6c
  path: core/src/main/scala/kafka/log/LogCleaner.scala
sure: high
