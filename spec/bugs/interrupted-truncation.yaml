id: interrupted-truncation
system: zookeeper
says: >-
  A follower whose connection breaks after TRUNC has a gap in its log. After its next restart, it lacks a committed write or does not start.
also: [ZOOKEEPER-5094]
choice: {}
mended:
  zookeeper.incompleteTruncation: cleared
rules: [zookeeper.incomplete-truncation, zookeeper.zxid-gaps]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper:
    grain: server
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
  budgets: { serverCrashes: 0, timeouts: 2, writes: 0, transactions: 1 }
property: applied-transactions-are-logged
length: 19
affected: from 3.4.0
fixed: not yet
fix: >-
  A change is proposed and not merged. In the model, a learner that leaves between TRUNC and NEWLEADER loads its disk again.
harm: divergence
takes: A connection breaks twice during a write
workaround: Resync that server from a healthy quorum
symptoms:
  - data loss after a restart
  - Committed proposal cached out of order
  - Not able to truncate the log
story:
  - >-
    A follower logs a write, and connects again before the leader has applied it. So the leader sends TRUNC, and then the write with its commit.
  - >-
    The follower removes the write from its log, and applies it in memory only. Its connection breaks before it has written a snapshot.
  - >-
    It names that write as its last one, so the leader does not send it again. The follower serves, and its disk lacks the write.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
  lines: [910, 926]
sure: high
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/interrupted-truncation.yaml }
