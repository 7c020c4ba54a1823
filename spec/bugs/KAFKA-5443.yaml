id: KAFKA-5443
system: kafka
says: >-
  A consumer fetches the same batch for ever if compaction has removed its last record, as in old kafkajs and kafka-python.
choice:
  compaction.nextOffset: afterRecord
rules: [compaction.next-offset]
model: compaction
config:
  kafka: { replicationFactor: 1, keys: 1, producers: [transactional], transactionVersion: 1 }
  budgets: { records: 1, cleanings: 1, reads: 1, retentionPeriods: 0, brokerCrashes: 0 }
property: readers-reach-the-end
length: 4
affected: old releases of client libraries other than Java's
fixed: in each library
versions: none
fix: >-
  The consumer continues after the last offset of the batch. The Java client was fixed before its release, and other
  libraries years later.
harm: unread
takes: Compaction, and an old client library
workaround: Upgrade the client, or seek past the batch
also: ["tulios/kafkajs#562", "dpkp/kafka-python#1701"]
symptoms:
  - consumer is stuck on a compacted topic
story:
  - The cleaner removes the last record of a batch, which keeps its last offset.
  - The consumer finds no new record in that batch, and fetches from the same offset again.
source:
  repo: apache/kafka
  commit: 2572637121527f8c37bc95212e7eaf8190eb436b
  path: clients/src/main/java/org/apache/kafka/clients/consumer/internals/Fetcher.java
sure: high
