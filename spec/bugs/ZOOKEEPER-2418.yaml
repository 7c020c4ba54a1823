id: ZOOKEEPER-2418
system: zookeeper
says: >-
  A leader with a slow disk synchronises a learner from its log and its memory, and leaves out the transactions between them.
choice:
  zookeeper.logGap: missed
rules: [zookeeper.log-gap, zookeeper.synchronisation-plan]
model: zookeeper
config:
  servers: 2
  clients: 0
  zookeeper:
    grain: server
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
    zxidGaps: accepted
    observers: 1
    commitLogCount: 1
    groups: [[1, 2]]
    weights: { 1: 2 }
  budgets: { serverCrashes: 0, writes: 0, timeouts: 1, transactions: 2 }
property: servers-agree
length: 21
affected: from 3.5.0
fixed: 3.6.0
matrix:
  - profiles: [zookeeper-3.7, zookeeper-3.8.0]
    because: >-
      ZOOKEEPER-4712 violates the same property there, in the same scenario.
  - profiles: [zookeeper-3.4, zookeeper-3.6]
    because: >-
      ZOOKEEPER-3642 violates the same property there, in the same scenario.
fix: >-
  A leader that finds such a gap sends its whole tree.
harm: divergence
takes: A leader with a slow disk syncs a follower
workaround: zookeeper.snapshotSizeFactor=-1
symptoms:
  - nodes missing on one server after a DIFF sync
story:
  - >-
    A follower whose weight alone makes a quorum logs two transactions, so they are committed. The leader has logged neither of them, and remembers only the second one. With equal weights, it would take two of three servers, and six more steps.
  - >-
    An observer that lacks both transactions reconnects. Its last transaction is on the leader's disk. So the leader first sends what follows on its disk, which is nothing. Then it sends what it remembers.
  - >-
    The observer applies the second transaction without the first, and serves this tree from then on.
source:
  repo: apache/zookeeper
  commit: 390fe37ea45dee01bf87dc1c042b5e3dcce88653
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java
  lines: [774, 793]
sure: high
