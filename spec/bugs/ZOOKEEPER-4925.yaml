id: ZOOKEEPER-4925
system: zookeeper
says: >-
  A follower does not remember the transactions that it applied during synchronisation, so as a leader it can send others a history with a gap.
choice:
  zookeeper.syncedTransactions: notRemembered
rules: [zookeeper.synchronised-transactions]
model: zookeeper
config:
  clients: 0
  zookeeper:
    grain: server
    truncation: toCommitted
    earlierAcknowledgements: forgotten
    election: oracleWithEpoch
    newLeaderSteps: atOnce
    snapshotTransfer: atOnce
  budgets: { serverCrashes: 0, writes: 0, transactions: 1, timeouts: 1 }
property: remembered-transactions-have-no-gaps
length: 14
affected: 3.9.3
fixed: 3.9.4
fix: >-
  The follower remembers these transactions, and rejects a transaction that would leave a gap.
harm: writes
takes: A follower syncs, and later leads
symptoms:
  - data loss from a gap in committedLog
  - Digests are not matching
story:
  - >-
    A follower remembers the transactions that it has applied in the normal way, and leaves its leader.
  - >-
    It is synchronised. It receives another transaction by DIFF, and logs and applies it before it acknowledges NEWLEADER. But it does not remember this transaction.
  - >-
    It treats the range of transactions that it remembers as complete. If it later synchronises a server from before the gap, that server would lack the transaction forever.
source:
  repo: apache/zookeeper
  commit: 7ee196df5c4e89243223bc0fa68297b933f16b24
  path: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
  lines: [322, 345]
sure: high
