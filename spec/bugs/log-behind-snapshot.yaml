id: log-behind-snapshot
system: zookeeper
says: >-
  A leader sends a DIFF from a log that lacks what it once got in a snapshot, so a follower permanently lacks an acknowledged write.
also: [ZOOKEEPER-2846, ZOOKEEPER-2832]
choice: {}
mended:
  zookeeper.logBeforeSync: dropped
rules: [zookeeper.log-before-snapshot, zookeeper.synchronisation-plan]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper:
    grain: server
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
    commitLogCount: 1
    truncatedLog: exact
    incompleteTruncation: cleared
    earlierAcknowledgements: forgotten
    snapshotAfterTruncation: passedOver
  budgets: { serverCrashes: 1, timeouts: 1, writes: 0, transactions: 2 }
property: followers-have-their-leaders-history
length: 27
runs: 2000
affected: from 3.5.0
fixed: not yet
fix: >-
  A change was proposed and not merged. In the model, a learner deletes its old log once it has written its leader's history to a snapshot.
harm: divergence
takes: A server leads after it got a snapshot
workaround: Set snapshotSizeFactor=-1
symptoms:
  - inconsistent data between servers
  - DIFF sync got new epoch proposal
story:
  - >-
    Two followers log a write, which commits it before the leader has logged it. One of them connects again, and gets that write in a snapshot only, as after SNAP.
  - >-
    That follower logs a second write. The leader crashes, and the follower is elected.
  - >-
    The old leader is behind the committed log, so it gets a DIFF from the log on disk. That log lacks the first write, and now the old leader does too.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
  lines: [387, 427]
sure: high
because: >-
  Seen on five servers of ZooKeeper 3.9.4, after SNAP (docs/findings/log-behind-snapshot.md). This trace is the shortest way, and needs a slow commit thread.
real: { is: reproduced, release: zookeeper-3.9.4, by: npm run finding -- log-behind-snapshot }
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/log-behind-snapshot.yaml }
