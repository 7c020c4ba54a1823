id: ZOOKEEPER-2872
system: zookeeper
says: >-
  A learner acknowledges its leader's snapshot before the snapshot is on disk, so after a power failure it starts with a gap in its history.
also: [ZOOKEEPER-4433]
choice:
  zookeeper.learnerSnapshot: unsynced
rules: [zookeeper.learner-snapshot, zookeeper.new-leader]
model: zookeeper
config:
  servers: 1
  clients: 0
  zookeeper:
    grain: server
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
    observers: 1
    commitLogCount: 1
    logOnDisk: tooLarge
  budgets: { serverCrashes: 1, writes: 0, timeouts: 1, transactions: 2, serverSnapshotLosses: 1 }
property: servers-agree
length: 22
affected: before 3.5.10
fixed: 3.5.10 and 3.6.0
matrix:
  - profiles: [zookeeper-3.6]
    because: >-
      ZOOKEEPER-3642 violates the same property there, in the same scenario.
fix: >-
  The snapshot is forced to disk before the learner acknowledges.
harm: divergence
takes: A power failure just after a sync
workaround: Resync that server from a healthy quorum
symptoms:
  - nodes missing on one server after a reboot
story:
  - >-
    An observer is so far behind that its leader sends the whole tree. The observer writes it to a file, acknowledges, and logs the next transaction.
  - >-
    The power fails before the operating system has written the snapshot. The log is safe.
  - >-
    The observer starts from its older snapshot and the log. Its last transaction is the newest one that exists, so the leader sends nothing more. The observer serves a tree that lacks everything that was only in the lost snapshot.
source:
  repo: apache/zookeeper
  commit: 390fe37ea45dee01bf87dc1c042b5e3dcce88653
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
  lines: [544, 562]
sure: high
