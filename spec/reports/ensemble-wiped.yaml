model: zookeeper
about: A ZooKeeper server that comes back with an empty disk, and a client that runs all the time
report:
  source: https://github.com/python-zk/kazoo/issues/42
  happened: After ZooKeeper had lost its data, clients reconnected forever until they were restarted.
  outcomes:
    - verdict: violated
      steps: 7
      means: The client has seen a later state than the server has, and every server rejects it.
    - check: --set budgets.serverDiskLosses=0
      verdict: holds
      means: A restart with the disk does no harm.
config:
  servers: 1
  budgets: { serverDiskLosses: 1 }
properties: [trees-converge]
failOn: [serverDiskLosses]
run: { engine: exhaustive }
