id: ZOOKEEPER-1192
system: zookeeper
says: >-
  A leader uses its proposed epoch as soon as a quorum is connected, without waiting until a quorum has promised to accept this epoch.
choice:
  zookeeper.epochAcknowledgements: none
rules: [zookeeper.epoch-promise]
model: zookeeper
config:
  clients: 0
  zookeeper:
    grain: server
    election: oracle
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
    bootEpoch: fromLog
    snapshotAfterTruncation: passedOver
  budgets: { serverCrashes: 1, writes: 0 }
property: epochs-begin-with-a-majority
length: 6
affected: no release
fixed: 3.4.0
fix: >-
  A leader waits until a quorum has acknowledged the epoch.
story:
  - >-
    A leader proposes an epoch to a connected follower. It starts to synchronise at once, before the follower has promised anything.
  - >-
    If that follower leaves now, another leader can propose the same epoch, because no other server has stored it.
source:
  repo: apache/zookeeper
  commit: b41cdbc8fb6d645292290b89a99283c480813a3a
  path: src/java/main/org/apache/zookeeper/server/quorum/Leader.java
  lines: [804, 832]
sure: medium
because: >-
  The bug came with the protocol of 3.4.0 and was fixed before that release. In the model, the leader does not wait at all. In the code, it waited, but tested the flag of the previous step.
