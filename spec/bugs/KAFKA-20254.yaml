id: KAFKA-20254
system: kraft
says: >-
  A group coordinator fails to load a compacted log in which a streams group's offsets come before its other records.
outOfScope: >-
  Streams groups (KIP-1071) are not modelled.
affected: 4.2.0
fixed: 4.2.1 and 4.3.0
fix: >-
  Loading replaces the classic group that it has created for those offsets.
harm: outage
takes: Compaction after a migration to group.protocol=streams
workaround: Do not migrate classic groups to streams groups
symptoms:
  - Group is not a streams group
source: { document: "https://github.com/apache/kafka/pull/21641" }
