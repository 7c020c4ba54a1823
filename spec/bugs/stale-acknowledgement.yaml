id: stale-acknowledgement
number: CANDIDATE-1
system: zookeeper
says: >-
  A leader still counts a follower's acknowledgement of a proposal that the follower has truncated, so it can commit a write that only it has.
choice: {}
mended:
  zookeeper.earlierAcknowledgements: forgotten
rules: [zookeeper.earlier-acknowledgements]
model: zookeeper
config:
  clients: 0
  zookeeper:
    grain: server
    truncation: toCommitted
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
  budgets: { serverCrashes: 1, writes: 0, transactions: 1 }
property: acknowledged-writes-survive
length: 10
affected: from 3.4.0
fixed: not yet
fix: >-
  No fix is known, because the bug is unreported. In the model, the leader forgets a learner's acknowledgements when it synchronises that learner again.
harm: writes
takes: A follower restarts during a write
symptoms:
  - committed write is on one server only
story:
  - >-
    A follower logs and acknowledges a proposal that the leader has not written to its own log yet.
  - >-
    The follower restarts and finds the leader again. Its log goes beyond the last committed transaction, so it truncates the proposal. The leader sends the proposal again, but it has not arrived yet.
  - >-
    The leader's log thread writes the proposal. Together with the follower's earlier acknowledgement, that makes a quorum. The proposal is committed, but only the leader has it on disk.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
  lines: [1054, 1115]
sure: high
because: >-
  Seen on five servers of ZooKeeper 3.9.4 (docs/findings/stale-acknowledgement.md). With three, as in this trace, the leader's log thread must be slow.
real: { is: reproduced, release: zookeeper-3.9.4, by: npm run finding -- stale-acknowledgement }
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/stale-acknowledgement.yaml }
