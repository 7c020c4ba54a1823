id: KAFKA-7909
system: kafka
says: >-
  All members have joined, but the group waits for the rebalance time-out.
choice:
  group.lastPendingId: unnoticed
rules: [groups.last-pending-id]
model: consumer-groups
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  consumers: { a: {}, b: { starts: later } }
  prompt: [log, requests, answers, callbacks, heartbeats]
  budgets: { records: 0, consumerStarts: 1, consumerCloses: 0, consumerCrashes: 0, partitionsAdded: 1 }
property: no-needless-wait
length: 6
affected: no release
fixed: 2.2.0
fix: >-
  Joining ends when the last pending id is used or expires.
story:
  - >-
    A rebalance begins while a newcomer has an id and has not used it.
  - >-
    The newcomer joins last, and nothing ends the joining.
source: { document: KAFKA-7909, section: GroupMetadataManager.addMemberThenRebalanceOrCompleteJoin }
sure: medium
because: >-
  The old rule follows from the fix, and no old release was run. The first affected release is an estimate.
