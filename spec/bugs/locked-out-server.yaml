id: locked-out-server
number: CANDIDATE-33
system: zookeeper
says: >-
  A server that has accepted a later epoch than that of the leader cannot join its ensemble until the next election.
choice: {}
mended:
  zookeeper.laterAcceptedEpoch: stepsDown
rules: [zookeeper.later-accepted-epoch, zookeeper.stale-leader-refused]
model: zookeeper
config:
  clients: 0
  zookeeper: { grain: server, election: oracle, newLeaderSteps: atOnce, snapshotTransfer: atOnce }
  budgets: { serverCrashes: 3, cuts: 0, writes: 0 }
property: trees-converge
onlyStalls: true
length: 13
runs: 200
affected: from 3.4.0
fixed: not yet
fix: >-
  No fix is known. With `stepsDown` the leader steps down when such a server connects.
harm: outage
takes: Crashes during an election
workaround: Restart the leader
symptoms:
  - Leaders epoch is less than accepted epoch
  - server cannot join the quorum
story:
  - >-
    A server is elected, and accepts the epoch that it proposes. It loses its followers before they learn of that epoch.
    This happens twice.
  - >-
    The other servers elect a leader without it, whose epoch is lower.
  - >-
    The server rejects that leader each time it finds it. The ensemble works, but survives one failure fewer.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
  lines: [1469, 1473]
sure: high
because: >-
  Seen on the servers of ZooKeeper 3.9.4 in one JVM, with crashes at chosen moments.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: reproduced, release: zookeeper-3.9.4, by: npm run compare -- traces/bugs/locked-out-server.yaml }
