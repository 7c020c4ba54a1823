id: KAFKA-17941
system: kafka
says: >-
  A transaction coordinator never finishes loading if a segment of its log ends with an empty batch.
outOfScope: >-
  A coordinator's log has no empty batches here, and loading is one step.
affected: before 3.9.2
fixed: 3.9.2 and 4.0.0
fix: >-
  Loading advances past every batch, even an empty one.
harm: outage
takes: A compacted __transaction_state is loaded
symptoms:
  - COORDINATOR_LOAD_IN_PROGRESS for ever
  - initTransactions times out
source: { document: KAFKA-17941 }
