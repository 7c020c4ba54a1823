model: zookeeper
about: A commit thread that outlives the role of its server
report:
  source: https://issues.apache.org/jira/browse/ZOOKEEPER-3598
  happened: A server does not wait for its commit thread when it leaves its leader, so its data can become inconsistent.
  outcomes:
    - verdict: violated
      means: If the thread stalls until the server has synchronised again, it overwrites newer data.
    - check: --set zookeeper.lookingCommitThread=awaited
      verdict: holds
      means: The server waits for the thread. ZooKeeper reverted this fix before it was released.
config:
  servers: 1
  clients: 0
  zookeeper: { grain: server, observers: 1, election: oracleWithEpoch, newLeaderSteps: atOnce, snapshotTransfer: atOnce }
  budgets: { writes: 0, serverCrashes: 0, transactions: 2, stalledCommits: 1 }
properties: [servers-agree]
failOn: [ZOOKEEPER-3598]
run: { engine: exhaustive }
