id: ZOOKEEPER-1653
system: zookeeper
says: >-
  A follower that crashes after writing its leader's tree to a snapshot, but before writing the new epoch, refuses to start.
also: [ZOOKEEPER-2354]
choice: {}
mended:
  zookeeper.bootEpoch: fromLog
rules: [zookeeper.boot-checks, zookeeper.new-leader-epoch]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper: { grain: server, election: oracleWithEpoch, newLeaderSteps: stepwise, snapshotTransfer: atOnce }
  budgets: { serverCrashes: 2, cuts: 0, writes: 0 }
property: servers-start-from-their-disks
length: 15
affected: all but 3.4.6 to 3.4.14
fixed: not yet, but in 3.4.6 for its line
versions: [{ fixed: 3.4.6 }, { from: 3.5.0 }]
matrix:
  - profiles: [zookeeper-3.5]
    because: >-
      A leader of 3.5 does not check its log for a gap (ZOOKEEPER-2418). In this scenario it therefore sends no tree, and the follower writes no snapshot. With `zookeeper.logGap=noticed` the search finds the bug.
fix: >-
  An additional file says that an epoch is being written. A server that finds this file uses the epoch of its last zxid as its own.
harm: outage
takes: A follower crashes while it syncs
workaround: Resync that server from a healthy quorum
symptoms:
  - The current epoch is older than the last zxid
  - Unable to load database on disk
  - server does not start
story:
  - >-
    A leader restarts, so it remembers no committed transaction. It is elected again, and establishes the next epoch with one of its followers.
  - >-
    The other follower joins and receives the tree. It writes the tree to a snapshot, whose zxid is the beginning of the new epoch.
  - >-
    It crashes before it has written the epoch. The last zxid on its disk belongs to a later epoch than the current epoch on its disk, so it refuses to start.
source:
  repo: apache/zookeeper
  commit: b713620dd4601e14547baae05e63908a6530a9f4
  path: src/java/main/org/apache/zookeeper/server/quorum/QuorumPeer.java
  lines: [446, 470]
sure: high
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/ZOOKEEPER-1653.yaml }
