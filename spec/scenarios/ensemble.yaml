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
  limits:
    - {}
    - { zookeeper.snapCount: 2, zookeeper.commitLogCount: 1 }
    - { zookeeper.zxidsPerEpoch: 5 }
    - { zookeeper.snapCount: 100, zookeeper.commitLogCount: 100 }

# `check` replays the stored counterexamples too. For these settings, each may use its own value.
tracesMaySet: [servers, newServers, clients, attachedTo, sites, zookeeper.observers, zookeeper.groups, zookeeper.weights,
  zookeeper.snapCount, zookeeper.commitLogCount, zookeeper.zxidsPerEpoch]

# Known bugs of the release. `quorate bugs ZOOKEEPER-4882` explains one.
knownDefects:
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

# Faults that ZooKeeper is not built to survive, and the properties that they may violate.
allowedLosses:
  # A client learns too late that its session has expired.
  sessionExpiries: [one-client-holds-the-lock]
  cuts: [one-client-holds-the-lock]
  # After these, two quorums need not have a server in common that remembers its votes and its log.
  # The rules by which each server votes and accepts epochs still hold after a disk loss.
  serverDiskLosses: [no-split-brain-in-zookeeper, acknowledged-writes-survive, servers-agree, messages-are-legal,
    followers-serve-what-is-decided, followers-have-their-leaders-history, applied-transactions-are-logged,
    remembered-transactions-have-no-gaps, servers-start-from-their-disks, sequential-names-are-new, writes-keep-their-order,
    clients-never-go-back, ephemerals-have-a-session, watches-fire-once-and-first, proposals-are-settled, trees-converge,
    syncs-are-fresh, up-to-date-servers-take-every-client, majorities-have-a-leader, one-client-holds-the-lock]
  # Two leaders can commit different histories. Each server still keeps its own tree and each session's order intact.
  memberChanges: [no-split-brain-in-zookeeper, acknowledged-writes-survive, servers-agree, followers-serve-what-is-decided,
    applied-transactions-are-logged, watches-fire-once-and-first, trees-converge, syncs-are-fresh,
    up-to-date-servers-take-every-client, majorities-have-a-leader, one-client-holds-the-lock]

run:
  runs: 2000
  seed: 1
