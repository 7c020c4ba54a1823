term: retention
also: [retention.ms, retention.bytes, log.retention.hours, log start offset]
says: >-
  With cleanup.policy=delete, each replica deletes its oldest segments after retention.ms, or above retention.bytes. It does
  so even if no consumer has read them, or if they have the only value of a key.
rules: [kafka.retention, kafka.producer-state]
model: compaction
config:
  kafka: { cleanupPolicy: [delete] }
  budgets: { retentions: 1, reads: 1 }
events:
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k0] } }
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k1] } }
  - { action: DeleteOldSegment, choice: { broker: 1 } }
  - { action: StartConsumer, choice: {} }
