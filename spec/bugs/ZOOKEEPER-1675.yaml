id: ZOOKEEPER-1675
system: zookeeper
says: >-
  A deposed leader still serves a sync, so the client's next read misses a write that the new leader has committed.
also: [ZOOKEEPER-2136]
choice: {}
mended:
  zookeeper.sync: quorum
rules: [zookeeper.sync, zookeeper.leader-loses-quorum]
model: zookeeper
config:
  servers: 3
  clients: 1
  attachedTo: 3
  zookeeper:
    grain: zab
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    election: oracleWithEpoch
    newLeaderSteps: atOnce
  budgets: { serverCrashes: 0, writes: 0, timeouts: 2, transactions: 1, reads: 1 }
property: syncs-are-fresh
length: 11
runs: 60000
affected: all
fixed: not yet
fix: >-
  In a proposed change, a leader with nothing to commit asks a quorum whether it still leads before it responds to a sync (apache/zookeeper#2069). Until then, the documentation says that a sync and a read are not linearizable.
harm: stale
takes: The leader is isolated
workaround: Write instead of sync
symptoms:
  - stale read after sync
story:
  - >-
    A client is connected to the leader, which has just proposed a write. One follower has the proposal. Both followers leave the leader and elect the one that has it. When its epoch is established, the write is committed.
  - >-
    The old leader has not noticed this yet. The client sends it a sync. The old leader responds at once, because for a client of the leader itself, a sync is like a read.
  - >-
    The client reads, and does not see the write that was committed before it sent the sync.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
  lines: [1343, 1357]
sure: high
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: cannot run, because: "So far, the comparison has no clients." }
