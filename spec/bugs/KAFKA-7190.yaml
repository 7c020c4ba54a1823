id: KAFKA-7190
system: kafka
says: >-
  A broker forgets an active producer when retention deletes its last batch.
choice:
  kafka.producerState: refused
rules: [kafka.producer-state]
model: compaction
config:
  kafka: { replicationFactor: 1, keys: 1, cleanupPolicy: [delete], producers: [idempotent] }
  budgets: { records: 1, cleanings: 0, retentions: 1, retentionPeriods: 0, brokerCrashes: 0 }
property: producers-are-remembered
length: 2
affected: from 0.11.0
fixed: 2.4.0
fix: >-
  A broker keeps the state of a producer until its id expires (KIP-360).
harm: client
takes: Retention or DeleteRecords removes a producer's last batch
workaround: Keep records for longer than producers are idle
symptoms:
  - UNKNOWN_PRODUCER_ID
story:
  - An idempotent producer writes a batch, and retention deletes it.
  - The broker drops the producer state too. It can no longer recognise a retry, or check the next sequence number.
source:
  repo: apache/kafka
  commit: c49775bf072f7265b744fd4f3fbfd123d7a20c49
  path: core/src/main/scala/kafka/log/ProducerStateManager.scala
sure: high
