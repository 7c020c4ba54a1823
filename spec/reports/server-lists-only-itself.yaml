model: zookeeper
about: A server that restarts with an empty disk and itself as the only member
report:
  source: https://github.com/pravega/zookeeper-operator/issues/577
  happened: After a rolling restart, the first server had lost its data. The operator's start script writes a list with only that server if it finds none on the disk.
  outcomes:
    - verdict: violated
      means: The server is a majority of its own list. It elects itself, and serves without the data of the others.
    - check: --set budgets.memberChanges=0
      verdict: holds
      means: With the list of all three, it joins their leader and gets the data back. So keep the list outside the disk that can be lost.
config:
  servers: 3
  newMembers: [1]
  clients: 0
  budgets: { serverCrashes: 1, serverDiskLosses: 1, memberChanges: 1 }
otherBudgets: 0
properties: [acknowledged-writes-survive]
failOn: [serverDiskLosses, memberChanges]
run: { engine: exhaustive }
