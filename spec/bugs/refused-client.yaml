id: refused-client
number: CANDIDATE-4
system: zookeeper
says: >-
  After an election, a client that has read from the new leader is rejected by every follower until the first transaction of the epoch.
choice: {}
mended:
  zookeeper.newEpochZxid: hidden
rules: [zookeeper.new-leader-zxid, zookeeper.monotonic-client]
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
  budgets: { serverCrashes: 1, writes: 0, watches: 1 }
property: up-to-date-servers-take-every-client
length: 15
affected: all
fixed: not yet
fix: >-
  No fix is known. In the model, a leader reports the zxid of its last transaction to clients until its epoch has a transaction of its own.
harm: delay
takes: An election, and no write after it
workaround: Write anything
symptoms:
  - Refusing session request for client as it has seen zxid, client must try another server
story:
  - >-
    The leader dies, and another server is elected. The new leader reports the zxid (epoch, 0), and its follower still reports the last transaction. Both have the same history.
  - >-
    A client continues its session at the new leader and reads. The response carries (epoch, 0), and the client remembers it.
  - >-
    The client loses that connection. The follower rejects it, because the client has seen a larger zxid than the follower has. Without a write this does not change, and the session may expire.
source:
  repo: apache/zookeeper
  commit: 53a78e36f99602162643303ab330377fc383b41f
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
  lines: [1600, 1610]
sure: medium
because: >-
  No issue reports it. It was measured with three servers of 3.8.0. A client read from a new leader. Then a follower rejected the client 20 times in four seconds, until its session had expired.
real:
  is: cannot be staged
  because: Only traces of the models kraft and cluster can run on real servers. This one is for zookeeper.
classes: { is: cannot run, because: "So far, the comparison has no clients." }
