id: KAFKA-19862
system: kraft
says: >-
  A group coordinator fails to load if its log is compacted meanwhile.
outOfScope: >-
  A coordinator loads its log in one step here, so the cleaner cannot run during a load.
affected: from 4.0.0
fixed: 4.0.2, 4.1.2 and 4.2.0
fix: >-
  Loading tolerates a partition that temporarily appears to have two owners.
harm: outage
takes: "KIP-848: compaction during a load"
workaround: Move the coordinator again
symptoms:
  - "IllegalStateException: Cannot set the epoch because the partition is still owned"
  - Failed to load metadata from __consumer_offsets
  - NOT_COORDINATOR
source: { document: KAFKA-19862 }
