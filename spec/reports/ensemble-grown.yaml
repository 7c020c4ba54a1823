model: zookeeper
about: An ensemble of one server gets two more at the same time
report:
  source: https://github.com/bitnami/charts/issues/32542
  happened: ZooKeeper was scaled from one server to three, and its data was gone.
  outcomes:
    - verdict: violated
      steps: 3
      means: The two new servers are a majority. They elect a leader before the old server has started, and that leader has no data.
    - check: --set servers=2 --set newServers=1
      verdict: holds
      means: With one server more, nobody is elected without the old server. Its data wins.
    - check: --set newServers=1
      verdict: holds
      means: So the third server is added when the second has the data.
    - check: --set zookeeper.emptyDatabase=waits
      verdict: undecided
      means: With zookeeper.db.autocreate=false, servers without a database have no vote. No data is lost, but only because no new leader is elected.
    - check: --set zookeeper.emptyDatabase=waits --property trees-converge
      verdict: violated
      means: Then the old server is not a majority, and there is no leader. Grow by one server at a time anyway.
config:
  servers: 3
  newServers: 2
  clients: 0
  budgets: { serverCrashes: 1 }
properties: [acknowledged-writes-survive]
run: { engine: exhaustive }
