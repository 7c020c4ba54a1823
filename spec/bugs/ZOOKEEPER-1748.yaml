id: ZOOKEEPER-1748
system: zookeeper
says: >-
  A firewall drops the idle election connection between two servers. Both keep using it, so they cannot elect a leader.
also: [apache/zookeeper#83]
choice: {}
mended:
  zookeeper.electionKeepAlive: on
rules: [zookeeper.election-keepalive]
model: zookeeper
config:
  clients: 0
  zookeeper: { grain: server, newLeaderSteps: atOnce, snapshotTransfer: atOnce, lateAnswers: dropped }
  budgets: { serverCrashes: 1, staleConnections: 1, writes: 0 }
property: majorities-have-a-leader
length: 2
affected: all
fixed: not yet
fix: >-
  Since 3.4.11 and 3.5.4, the system property zookeeper.tcpKeepAlive switches keepalive on. It is off by default.
harm: outage
takes: A firewall drops idle connections
workaround: Set tcpKeepAlive=true
symptoms:
  - no leader is elected behind a firewall
  - election takes minutes
  - Notification time out
story:
  - >-
    The election connection between the two followers dies. Neither of them notices, because they have nothing to send.
  - >-
    The leader crashes. Each of the others votes, and the votes get lost.
source:
  repo: apache/zookeeper
  commit: 4517050510f8db354589d054c9ded4c78b36902f
  path: src/java/main/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
  lines: [564, 571]
sure: medium
because: >-
  The connection comes back when TCP gives up, after about 15 minutes. In the model it stays dead as long as the faults last.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: cannot run, because: "So far, the comparison has no election connections." }
