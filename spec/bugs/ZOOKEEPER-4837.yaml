id: ZOOKEEPER-4837
system: zookeeper
says: >-
  A server that has truncated its log loads a snapshot that is newer than the truncation point, and so keeps the truncated transaction.
choice: {}
mended:
  zookeeper.snapshotAfterTruncation: passedOver
rules: [zookeeper.truncated-snapshot, zookeeper.synchronisation-plan]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper:
    grain: server
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
    electors: anyQuorum
  budgets: { serverCrashes: 0, cuts: 0, writes: 0, timeouts: 3, transactions: 1 }
property: servers-agree
length: 19
affected: all
fixed: not yet
fix: >-
  Not fixed yet. The proposed change ignores snapshots that are newer than the truncation point. In the model, a learner that has no usable older snapshot also gets SNAP instead of TRUNC.
harm: divergence
takes: A snapshot, then a truncation
workaround: Resync that server from a healthy quorum
symptoms:
  - ephemeral node stays after a network problem
  - inconsistent data between servers
story:
  - >-
    A leader logs a write that no follower receives, and both followers leave it. It is elected again, writes a snapshot that contains this write, and loses its followers once more.
  - >-
    The other servers elect one of themselves, and the new leader makes the old one truncate the write. The old leader truncates its log and reads its disk again. But the newest snapshot there contains the write.
  - >-
    It serves a tree with the write, at a zxid at which the other servers do not have it.
source:
  repo: apache/zookeeper
  commit: 432578d3f2501c95c79970f1624a8acc8f4bad18
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileSnap.java
  lines: [128, 195]
sure: medium
because: >-
  In the issue, the truncated transaction removed an ephemeral node. Here, it is a write that no other server has.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/ZOOKEEPER-4837.yaml }
