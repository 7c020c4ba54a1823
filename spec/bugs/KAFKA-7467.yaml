id: KAFKA-7467
system: kafka
says: >-
  A read_committed consumer fails at a control batch whose marker the cleaner has removed.
choice:
  compaction.emptyMarkers: fatal
rules: [compaction.empty-markers]
model: compaction
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [transactional] }
  compaction: { markers: afterTheirRecords, lastBatch: kept }
  budgets: { records: 1, cleanings: 3, brokerCrashes: 0 }
property: readers-reach-the-end
length: 6
affected: from 0.11.0.1
fixed: 2.0.1 and 2.1.0
fix: >-
  Consumers, the cleaner and the loaders of producer state and of offsets skip an empty control batch.
harm: unread
takes: Compaction of a marker that raised the epoch
symptoms:
  - consumer is stuck on a compacted topic
  - "InvalidRecordException: Invalid batch for partition with control sequence set, but no records"
  - NoSuchElementException in the log cleaner
story:
  - A marker raises a producer's epoch. The cleaner removes the records of its transaction, and later the marker.
  - The empty control batch stays, because it has that epoch. Each poll fails there.
source:
  repo: apache/kafka
  commit: 79757c90df8ee8390aa256998ce5cd1394d8822a
  path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/Fetcher.java
sure: medium
because: >-
  Brokers failed at such a batch too, which is not modelled. Here each marker raises the epoch. In those releases, only an
  abort by the coordinator did.
