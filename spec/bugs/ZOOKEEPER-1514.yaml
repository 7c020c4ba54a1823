id: ZOOKEEPER-1514
system: zookeeper
says: >-
  If other servers report a server as their leader, it returns to their earlier election round, and leads without followers.
choice:
  zookeeper.leaderRound: ignored
rules: [zookeeper.leader-round, zookeeper.established-leader]
model: zookeeper
config:
  servers: 3
  clients: 0
  zookeeper: { grain: server, newLeaderSteps: atOnce, snapshotTransfer: atOnce, lateAnswers: dropped }
  budgets: { serverCrashes: 1, writes: 0 }
property: leaders-are-voted-for
length: 8
affected: before 3.4.4
fixed: 3.4.4
fix: >-
  If others name a server as their leader, the server accepts this only if they name its current round.
harm: outage
takes: A leader restarts quickly
symptoms:
  - server leads alone
story:
  - >-
    A leader restarts, and its followers do not notice this. They respond to its notification that they follow it, in the first round.
  - >-
    One follower then looks for a leader in the next round, and the former leader enters that round too. The response of the other follower arrives only now.
  - >-
    So a quorum has said that it leads. It goes back to the first round and leads there alone, while its followers are somewhere else.
source:
  repo: apache/zookeeper
  commit: e57238c7328f6121c6908098cca227c15f4f8a6c
  path: src/java/main/org/apache/zookeeper/server/quorum/FastLeaderElection.java
  lines: [615, 638]
sure: high
