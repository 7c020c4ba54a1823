model: zookeeper
about: A client that opens a new session while ZooKeeper keeps its old one
report:
  source: https://github.com/apache/curator/pull/500 (CURATOR-696), https://github.com/ClickHouse/ClickHouse/issues/116690
  happened: A client continued with the lock of its old session. That session expired, another client got the lock, and both believed that they had it.
  outcomes:
    - check: --set zookeeper.lockOwner=client
      verdict: violated
      steps: 13
      means: The client finds a node with its own name. That node belongs to its old session, and goes with it.
    - verdict: holds
      means: A client that compares the owner of the node with its current session waits until the old session has expired.
    - check: --set budgets.abandonedSessions=0 --set budgets.sessionExpiries=1
      verdict: violated
      steps: 7
      means: A process that is paused while its session expires assumes that it holds the lock, whatever it compares. The locked resource has to reject requests of a former owner.
config:
  servers: 1
  clients: 2
  attachedTo: 1
  budgets: { abandonedSessions: 1, locks: 3, serverCrashes: 0, writes: 0 }
properties: [one-client-holds-the-lock]
failOn: [sessionExpiries]
run: { engine: exhaustive }
