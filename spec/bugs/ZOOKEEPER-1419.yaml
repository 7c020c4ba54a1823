id: ZOOKEEPER-1419
system: zookeeper
says: >-
  Two servers never agree on a leader, because each of their two votes counts as better than the other.
choice:
  zookeeper.voteOrder: numberOverEpoch
rules: [zookeeper.election-order, zookeeper.election-rounds]
model: zookeeper
config:
  servers: 2
  clients: 0
  zookeeper:
    grain: server
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    snapshotTransfer: atOnce
    lateAnswers: dropped
    bootEpoch: fromLog
    snapshotAfterTruncation: passedOver
  budgets: { serverCrashes: 3, transactions: 1, writes: 0 }
property: votes-only-improve
length: 23
runs: 100000
affected: 3.4.0 to 3.4.3
fixed: 3.4.4
fix: >-
  Transactions are compared only between votes of the same epoch. Server numbers are compared only between votes with the same epoch and the same transaction. Before, the larger number won at the same transaction, whatever the epochs.
harm: outage
takes: An election
symptoms:
  - leader election never settles
story:
  - >-
    There are two servers. The leader crashes with a transaction that only the other server has logged. So the other server is elected, and stores the next epoch.
  - >-
    The former leader receives the transaction. Before it has stored the new epoch, both servers crash and restart. Now both servers look for a leader again, and have the same transaction. One has the later epoch, and the other has the larger number.
  - >-
    The server with the later epoch changes its vote to the larger number. The other server would change its vote to the later epoch. So they continue in one round after another.
source:
  repo: apache/zookeeper
  commit: 6125ab94700778dc0a294416df2a1ee7da8a1121
  path: src/java/main/org/apache/zookeeper/server/quorum/FastLeaderElection.java
  lines: [557, 575]
sure: high
because: >-
  The issue describes five servers, but two are enough. `trees-converge` can show only by an endless search that no server is ever elected. So the property is about each single vote.
