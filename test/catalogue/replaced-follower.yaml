property: acknowledgements-need-min-insync-replicas
says: A record is acknowledged with acks=all only if at least min.insync.replicas replicas have stored it, or all replicas if there are fewer
model: kraft
baseline: defaults-2026
config:
  kraft: { elrIndex: stale, lastLeaderOnMinIsrChange: cleared, replicaDirectories: tracked }
  kafka:
    {
      brokers: 2,
      topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0, exists: true } },
      producer: idempotent,
      flushesEveryRecord: true,
      lowerMinIsr: atNextChange,
    }
  start: settled
  diskReports: withControl
  prompt: [checkpoints, clients, elections]
  budgets:
    {
      sessionExpiries: 2,
      cuts: 0,
      brokerCrashes: 0,
      slowFollowers: 0,
      records: 1,
      topicsCreated: 0,
      topicsDeleted: 0,
      configsAltered: 0,
      preferredElections: 0,
      controllerFailovers: 0,
      controllerCrashes: 0,
      controllerTailLosses: 0,
      voterChanges: 0,
      electionTimeouts: 0,
      freeReassignments: 0,
      memberChanges: 0,
      secondBrokers: 1,
    }
where: { partition: orders-0, offset: 0, holders: 1, required: 2 }
steps:
  - action: ExpireSession # 1
    choice: { broker: 1 }
  - action: Produce # 2
    choice: { client: 1, partition: orders-0, acks: all }
  - action: ExpireSession # 3
    choice: { broker: 2 }
  - action: StartSecondBroker # 4
    choice: { broker: 2 }
  - action: CommitMetadata # 5
    choice: {}
  - action: LearnRegistration # 6
    choice: { broker: 2 }
  - action: ReadMetadata # 7
    choice: { broker: 2, upTo: newest }
  - action: SendHeartbeat # 8
    choice: { broker: 2 }
  - action: AssignReplicasToDirs # 9
    choice: { broker: 2 }
  - action: SendHeartbeat # 10
    choice: { broker: 1 }
  - action: ReadMetadata # 11
    choice: { broker: 1, upTo: next }
  - action: CommitMetadata # 12
    choice: {}
  - action: ReadMetadata # 13
    choice: { broker: 2, upTo: newest }
  - action: ReadMetadata # 14
    choice: { broker: 1, upTo: newest }
  - action: HandleFetch # 15
    choice: { follower: 2, leader: 1, partition: orders-0 }
  - action: HandleFetchResponse # 16
    choice: { follower: 2, leader: 1, partition: orders-0 }
  - action: RequestMetadata # 17
    choice: { broker: 2, client: 1 }
  - action: HandleFetch # 18
    choice: { follower: 2, leader: 1, partition: orders-0 }
  - action: HandleAlterPartition # 19
    choice: { broker: 1 }
  - action: CommitMetadata # 20
    choice: {}
  - action: ReadMetadata # 21
    choice: { broker: 1, upTo: newest }
  - action: RetryProduce # 22
    choice: { client: 1 }
