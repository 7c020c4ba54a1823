# A ZooKeeper ensemble alone with the rules of the latest release, under every fault type.
# `quorate check ensemble --set servers=4` shows the effect of one more server.
model: zookeeper
about: Up to five ZooKeeper servers, an observer and two clients, with every type of fault and request

config:
  servers: 3
  clients: 2
  # Small, so that a returning server sometimes needs a snapshot; this matters with `zookeeper.grain=server`.
  zookeeper: { snapCount: 4, commitLogCount: 2 }
  inFlight: either
  # How often each may happen in one run. Each run picks a few types at random, and favours larger budgets.
  budgets:
    serverCrashes: 8
    transactions: 6
    timeouts: 6
    nodeChanges: 4
    writes: 3
    locks: 3
otherBudgets: 2

# The search picks a random entry of each list, and favours earlier ones.
vary:
  size:
    - { zookeeper.grain: server, servers: 3, clients: 0 }
    - { zookeeper.grain: atomic, servers: 3, clients: 2, attachedTo: 1 }
    - { zookeeper.grain: zab, servers: 3, clients: 1, attachedTo: 3 }
    - { zookeeper.grain: server, servers: 1, clients: 0, zookeeper.observers: 1 }
    - { zookeeper.grain: server, servers: 3, clients: 1, attachedTo: 1 }
    - { zookeeper.grain: server, servers: 2, clients: 0 }
    - { zookeeper.grain: zab, servers: 4, clients: 0 }
    - { zookeeper.grain: atomic, servers: 1, clients: 2, attachedTo: 1 }
    - { zookeeper.grain: zab, servers: 3, clients: 2 }
    - { zookeeper.grain: server, servers: 3, clients: 0, zookeeper.observers: 1 }
    - { zookeeper.grain: server, servers: 3, clients: 0, newServers: 1 }
    - { zookeeper.grain: server, servers: 3, clients: 0, zookeeper.groups: [[1, 2, 3]], zookeeper.weights: { 3: 0 } }
    - { zookeeper.grain: server, servers: 5, clients: 0 }
    - { zookeeper.grain: atomic, servers: 4, clients: 1 }
    - { zookeeper.grain: atomic, servers: 5, clients: 1 }
    # A network partition isolates a whole server. The others must still have a leader, unless a disk or a single link fails too.
    - { zookeeper.grain: server, servers: 3, clients: 0, sites: { remote: { processes: [zk3], cuts: 2, failures: 0 } },
        budgets.cuts: 0, budgets.diskErrors: 0, budgets.truncationErrors: 0, budgets.epochWriteFailures: 0,
        budgets.stalledCommits: 0, budgets.serverDiskLosses: 0, budgets.serverTailLosses: 0, budgets.serverSnapshotLosses: 0 }
  limits:
    - {}
    - { zookeeper.snapCount: 2, zookeeper.commitLogCount: 1 }
    - { zookeeper.zxidsPerEpoch: 5 }
    - { zookeeper.snapCount: 100, zookeeper.commitLogCount: 100 }

# `check` replays the stored counterexamples too. For these settings, each may use its own value.
tracesMaySet: [servers, newServers, clients, attachedTo, sites, zookeeper.observers, zookeeper.groups, zookeeper.weights,
  zookeeper.snapCount, zookeeper.commitLogCount, zookeeper.zxidsPerEpoch]

# Known bugs of the release. `quorate bugs ZOOKEEPER-4882` explains one.
knownBugs:
  - kept-transaction
  - log-behind-snapshot
  - interrupted-truncation
  - stale-acknowledgement
  - truncated-commit
  - refused-client
  - locked-out-server
  - ZOOKEEPER-1653
  - ZOOKEEPER-1675
  - ZOOKEEPER-1748
  - ZOOKEEPER-3598
  - ZOOKEEPER-4837
  - ZOOKEEPER-4882

# Faults that ZooKeeper is not built to survive. Only what they have cost is exempt: see docs/reference/guarantees.md.
allowedLosses:
  sessionExpiries: [affected]    # the lock of a client that does not know yet that its session has expired
  cuts: [affected]               # the same
  serverDiskLosses: [affected]   # a single history, once a write or an epoch on less than a majority is lost
  memberChanges: [affected]      # the same, or once two quorums need not have a server in common

run:
  runs: 2000
  seed: 1
