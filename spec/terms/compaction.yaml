term: compaction
also: [log compaction, compacted topic, compact, cleanup.policy, log cleaner]
says: >-
  With cleanup.policy=compact, each replica removes the records whose key has a later record, except in its active segment.
  The other records keep their offsets, so the log has gaps.
rules: [compaction.latest-value, compaction.cleanable-range, compaction.gaps]
model: compaction
config:
  kafka: { replicationFactor: 1 }
  budgets: { reads: 1 }
events:
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k0] } }
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k0] } }
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k1] } }
  - { action: CleanLog, choice: { broker: 1, rolls: false } }
  - { action: StartConsumer, choice: {} }
