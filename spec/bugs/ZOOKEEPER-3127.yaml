id: ZOOKEEPER-3127
system: zookeeper
says: >-
  A snapshot taken in the middle of a multi counts as containing the whole multi, so a server that uses it lacks the other changes.
choice:
  zookeeper.multiProgress: firstChange
rules: [zookeeper.multi-progress, zookeeper.fuzzy-snapshots, zookeeper.multi]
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
  budgets: { serverCrashes: 1, cuts: 0, writes: 0, nodeChanges: 1, snapshots: 1 }
property: servers-agree
length: 17
affected: before 3.5.5
fixed: 3.5.5 and 3.6.0
fix: >-
  The last processed zxid moves only after all changes of a multi are applied.
harm: divergence
takes: A multi during a snapshot
symptoms:
  - multi is applied in part
story:
  - >-
    A multi that creates two nodes is committed. An observer takes a snapshot after it has applied only the first create. This snapshot counts as containing the whole multi.
  - >-
    The observer crashes, and starts from that snapshot. It replays nothing from its log, so the second node is missing in its tree.
  - >-
    No server has a reason to send the observer the second change. So it serves without that node, at the same zxid as the leader, which has the node.
source:
  repo: apache/zookeeper
  commit: 0383625b5b4adb14b774f322704456596e7ab185
  path: src/java/main/org/apache/zookeeper/server/DataTree.java
  lines: [951, 986]
sure: high
