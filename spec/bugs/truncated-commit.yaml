id: truncated-commit
number: CANDIDATE-2
system: zookeeper
says: >-
  A leader makes a follower truncate transactions that are already committed, because the leader itself has not applied them yet.
choice: {}
mended:
  zookeeper.truncation: toCommitted
rules: [zookeeper.truncation-point]
model: zookeeper
config:
  clients: 0
  zookeeper:
    grain: server
    earlierAcknowledgements: forgotten
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
    bootEpoch: fromLog
    snapshotAfterTruncation: passedOver
  budgets: { serverCrashes: 2, writes: 0, transactions: 1 }
property: acknowledged-writes-survive
length: 14
runs: 100000
strategy: actionPriorities
affected: from 3.4.0
fixed: not yet
fix: >-
  No fix is known, because the bug is unreported. In the model, committed transactions count even if the leader has not applied them yet.
harm: writes
takes: A follower restarts during a write
symptoms:
  - follower truncates committed transactions
story:
  - >-
    The leader and one follower commit a proposal. On the leader, the commit still waits to be applied.
  - >-
    The follower restarts and finds the leader again. It reports a zxid that is greater than the last one that the leader has applied, so the leader makes it truncate its log.
  - >-
    The leader crashes before it has sent the transaction to the follower again. No other server has it, so an acknowledged write is lost.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java
  lines: [802, 866]
sure: high
because: >-
  Seen on the servers of ZooKeeper 3.9.4 in one JVM (docs/findings/truncated-commit.md). The leader's commit thread must be held while a follower reconnects.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/truncated-commit.yaml }
