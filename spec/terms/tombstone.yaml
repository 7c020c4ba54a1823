term: tombstone
also: [tombstones, delete.retention.ms, delete horizon]
says: >-
  A tombstone is a record with a null value, which deletes its key from a compacted topic. The cleaner keeps it for
  delete.retention.ms, so a consumer or a replica that lags for longer can miss the deletion.
rules: [compaction.tombstones, compaction.independent-replicas]
model: compaction
config:
  budgets: { reads: 1 }
  kafka: { replicationFactor: 1 }
events:
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k0] } }
  - { action: Produce, choice: { producer: 1, deletes: [k0], puts: [] } }
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k1] } }
  - { action: CleanLog, choice: { broker: 1, rolls: false } }
  - { action: PassDeleteRetention, choice: {} }
  - { action: Produce, choice: { producer: 1, deletes: [], puts: [k1] } }
  - { action: CleanLog, choice: { broker: 1, rolls: false } }
  - { action: StartConsumer, choice: {} }
