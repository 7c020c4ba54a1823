id: refused-boot
number: CANDIDATE-3
system: zookeeper
says: >-
  A follower that crashes after logging transactions of a new epoch, but before writing the epoch, refuses to start, even with the fix for ZOOKEEPER-1653.
choice:
  zookeeper.bootEpoch: fromSnapshot
mended:
  zookeeper.bootEpoch: fromLog
rules: [zookeeper.boot-checks, zookeeper.new-leader-epoch]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper:
    grain: server
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    election: oracleWithEpoch
    newLeaderSteps: stepwise
    snapshotTransfer: atOnce
    zxidsPerEpoch: 2
  budgets: { serverCrashes: 1, cuts: 0, writes: 0, transactions: 1 }
property: servers-start-from-their-disks
length: 23
runs: 40000
affected: from 3.9.2
fixed: not yet
matrix:
  - profiles: [zookeeper-3.6, zookeeper-3.7, zookeeper-3.8.0]
    because: >-
      These lines lack the fix for ZOOKEEPER-1653. So the search finds that bug there, through a snapshot.
fix: >-
  No fix is known. If a server's last transaction belongs to a later epoch than its current epoch, the server could adopt that later epoch. It has everything from before it.
harm: outage
takes: A follower crashes while it syncs
workaround: Resync that server from a healthy quorum
symptoms:
  - The current epoch is older than the last zxid
story:
  - >-
    A leader uses up the transaction counter of its epoch and steps down. It is elected again, and commits a write in its new epoch with one of its followers.
  - >-
    The other follower joins and receives the transactions that it lacks. It writes them to its log, and crashes just before it writes the new epoch.
  - >-
    The last zxid on its disk belongs to a later epoch than the current epoch on its disk, so the server refuses to start.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
  lines: [1206, 1265]
sure: high
because: >-
  Seen on the servers of ZooKeeper 3.9.4 in one JVM, with a crash between two writes. No issue reports it.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/refused-boot.yaml }
