id: ZOOKEEPER-3598
system: zookeeper
says: >-
  A server does not wait for its commit thread when it leaves its leader, so an old write can overwrite newer data.
choice: {}
mended:
  zookeeper.lookingCommitThread: awaited
rules: [zookeeper.looking-commit-thread]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce, truncation: toCommitted }
  budgets: { writes: 0, serverCrashes: 0, transactions: 2, stalledCommits: 1 }
property: servers-agree
length: 21
affected: all
fixed: not yet
fix: >-
  With `awaited` the server waits for the thread. ZooKeeper made that change, and reverted it before any release.
harm: divergence
takes: A commit thread stalls across an election
workaround: Watch for digest mismatches
symptoms:
  - Digests are not matching
  - old value on one server
story:
  - >-
    The commit thread of a learner stalls just before it applies a write. The learner leaves its leader, and does not
    wait for the thread.
  - >-
    The learner rejoins, and applies that write and a later one.
  - >-
    The old thread continues, and overwrites the later write.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/CommitProcessor.java
  lines: [630, 642]
sure: medium
because: >-
  The thread must stall for a whole election. It has not been reproduced on a running ensemble.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/ZOOKEEPER-3598.yaml }
