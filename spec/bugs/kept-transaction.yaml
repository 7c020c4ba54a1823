id: kept-transaction
number: CANDIDATE-105
system: zookeeper
says: >-
  TRUNC to a zxid that a follower has only in a snapshot leaves one transaction too many, so that server can permanently serve a write that was never committed.
choice: {}
mended:
  zookeeper.truncatedLog: exact
rules: [zookeeper.truncated-log, zookeeper.log-before-snapshot]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper:
    grain: server
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
    incompleteTruncation: cleared
    earlierAcknowledgements: forgotten
    snapshotAfterTruncation: passedOver
  budgets: { serverCrashes: 0, timeouts: 2, writes: 0, transactions: 2 }
property: servers-agree
length: 25
runs: 2000
affected: from 3.4.0
fixed: not yet
fix: >-
  No fix is known, because the bug is unreported. In the model, the learner cuts its log before the first transaction above the zxid.
harm: divergence
takes: A snapshot from the leader, then a truncation
workaround: Resync that server from a healthy quorum
symptoms:
  - inconsistent data between servers
  - a node exists on one server only
story:
  - >-
    A follower gets a committed write in a snapshot only, as after SNAP. Here the leader has sent TRUNC, and then the write with its commit.
  - >-
    The follower logs the next proposal, and connects again. The leader sends TRUNC to the first write. That one is not in the log, so the cut comes after the proposal.
  - >-
    The follower serves the proposal, which is not committed. With three servers a new leader can discard it, and then only this server has it, for good.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnLog.java
  lines: [481, 502]
sure: high
because: >-
  Seen on three servers of ZooKeeper 3.9.4, with crashes alone (docs/findings/kept-transaction.md). This trace is the shortest way, and needs a slow commit thread.
real: { is: reproduced, release: zookeeper-3.9.4, by: npm run finding -- kept-transaction }
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/kept-transaction.yaml }
