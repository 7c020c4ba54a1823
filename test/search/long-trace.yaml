# A long counterexample that does not shrink by removing single steps.
property: consumers-notice-truncation
says: A consumer reads the record that follows the last one it has read, or learns that this last one is gone. This holds unless a replica in the ISR has lost records from its disk
model: cluster
scenario: spec/scenarios/default.yaml
baseline: defaults-2026
config:
  zookeeper: { servers: 1 }
  kafka:
    {
      topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0, exists: true } },
      acks: [all, "1"],
      lowerMinIsr: atNextChange,
      deletionInReassignment: starts,
      reassignmentInDeletion: resumed,
      leaderlessReassignment: waits,
      endAtElection: missed,
      autoLeaderRebalance: true,
    }
  start: settled
  prompt: [checkpoints]
  budgets:
    {
      sessionExpiries: 0,
      cuts: 0,
      brokerCrashes: 4,
      controlledShutdowns: 1,
      records: 5,
      topicsCreated: 0,
      topicsDeleted: 0,
      configsAltered: 0,
      preferredElections: 0,
      uncleanElections: 1,
      reassignments: 1,
      serverCrashes: 0,
      controllerMoves: 0,
      failedIsrWrites: 0,
      failedReassignments: 0,
      slowLogCreations: 0,
    }
found: { by: random, seed: 8201, runs: 1658, steps: 157183, shrunkFrom: 252, searchedTo: 6 }
where: { client: client1, partition: orders-0, offset: 1, record: 5 }
steps:
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: HandleProduce, choice: { broker: 1, client: 1 } }
  - { action: HandleFetch, choice: { follower: 2, leader: 1, partition: orders-0 } }
  - { action: ShrinkIsrOfSlowFollower, choice: { leader: 1, follower: 2, partition: orders-0 } }
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: ExpireLostSession, choice: { client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: RestartBroker, choice: { broker: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: RetryFetch, choice: { follower: 2, partition: orders-0 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: RequestTimesOut, choice: { client: 1, role: producer } }
  - { action: HandleFetch, choice: { follower: 2, leader: 1, partition: orders-0 } }
  - { action: RequestMetadata, choice: { broker: 3, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleFetchResponse, choice: { follower: 2, leader: 1, partition: orders-0 } }
  - { action: HandleMetadata, choice: { broker: 3, client: 1 } }
  - { action: ConnectToZooKeeper, choice: { broker: 1, server: 1 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 3 } }
  - { action: HandleMetadataResponse, choice: { broker: 3, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 2, controller: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 3, controller: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleUpdateMetadata, choice: { broker: 3, controller: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: Consume, choice: { client: 1, partition: orders-0 } }
  - { action: HandleConsumerFetch, choice: { broker: 1, client: 1 } }
  - { action: HandleConsumerFetchResponse, choice: { broker: 1, client: 1 } }
  - { action: RequestMetadata, choice: { broker: 3, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 2, controller: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 3, controller: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 1, controller: 3 } }
  - { action: HandleMetadata, choice: { broker: 3, client: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleMetadataResponse, choice: { broker: 3, client: 1 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 1, controller: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 3, controller: 3 } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: "1" } }
  - { action: HandleProduce, choice: { broker: 2, client: 1 } }
  - { action: Consume, choice: { client: 1, partition: orders-0 } }
  - { action: ReassignReplica, choice: { broker: 3, partition: orders-0, from: 2, to: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleProduceResponse, choice: { broker: 2, client: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleConsumerFetch, choice: { broker: 2, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 2, controller: 3 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 1, controller: 3 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 3, controller: 3 } }
  - { action: HandleConsumerFetchResponse, choice: { broker: 2, client: 1 } }
  - { action: Consume, choice: { client: 1, partition: orders-0 } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: "1" } }
  - { action: HandleFetch, choice: { follower: 3, leader: 2, partition: orders-0 } }
  - { action: HandleConsumerFetch, choice: { broker: 2, client: 1 } }
  - { action: HandleFetch, choice: { follower: 1, leader: 2, partition: orders-0 } }
  - { action: HandleConsumerFetchResponse, choice: { broker: 2, client: 1 } }
  - { action: HandleFetch, choice: { follower: 1, leader: 2, partition: orders-0 } }
  - { action: HandleProduce, choice: { broker: 2, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleProduceResponse, choice: { broker: 2, client: 1 } }
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: ExpireLostSession, choice: { client: broker2 } }
  - { action: HandleUpdateMetadata, choice: { broker: 1, controller: 3 } }
  - { action: RequestMetadata, choice: { broker: 3, client: 1 } }
  - { action: HandleUpdateMetadata, choice: { broker: 3, controller: 3 } }
  - { action: HandleMetadata, choice: { broker: 3, client: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 1, controller: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 3, controller: 3 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 1, controller: 3 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 3, controller: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 1, controller: 3 } }
  - { action: HandleUpdateMetadata, choice: { broker: 3, controller: 3 } }
  - { action: HandleMetadataResponse, choice: { broker: 3, client: 1 } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: RequestTimesOut, choice: { client: 1, role: producer } }
  - { action: RequestMetadata, choice: { broker: 3, client: 1 } }
  - { action: HandleMetadata, choice: { broker: 3, client: 1 } }
  - { action: HandleMetadataResponse, choice: { broker: 3, client: 1 } }
  - { action: RestartBroker, choice: { broker: 2 } }
  - { action: ConnectToZooKeeper, choice: { broker: 2, server: 1 } }
  - { action: CrashBroker, choice: { broker: 2 } }
  - { action: ElectUncleanLeader, choice: { broker: 3, partition: orders-0 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: CrashBroker, choice: { broker: 1 } }
  - { action: ExpireLostSession, choice: { client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: RestartBroker, choice: { broker: 2 } }
  - { action: ConnectToZooKeeper, choice: { broker: 2, server: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: RestartBroker, choice: { broker: 1 } }
  - { action: ConnectToZooKeeper, choice: { broker: 1, server: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: ShutDownBroker, choice: { broker: 3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleControlledShutdown, choice: { broker: 3, controller: 3 } }
  - { action: HandleControlledShutdownResponse, choice: { broker: 3, controller: 3 } }
  - { action: ExpireLostSession, choice: { client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: RestartBroker, choice: { broker: 3 } }
  - { action: ConnectToZooKeeper, choice: { broker: 3, server: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: ServeRequest, choice: { server: 1, client: broker1 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 3 } }
  - { action: HandleZooKeeper, choice: { broker: 1 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 2 } }
  - { action: HandleUpdateMetadata, choice: { broker: 1, controller: 2 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 2, controller: 2 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 1, controller: 2 } }
  - { action: HandleUpdateMetadata, choice: { broker: 2, controller: 2 } }
  - { action: HandleFetch, choice: { follower: 2, leader: 1, partition: orders-0 } }
  - { action: HandleUpdateMetadata, choice: { broker: 1, controller: 2 } }
  - { action: RequestMetadata, choice: { broker: 2, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker2 } }
  - { action: HandleMetadata, choice: { broker: 2, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleMetadataResponse, choice: { broker: 2, client: 1 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: HandleFetchResponse, choice: { follower: 2, leader: 1, partition: orders-0 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: ServeRequest, choice: { server: 1, client: broker3 } }
  - { action: HandleZooKeeper, choice: { broker: 3 } }
  - { action: Produce, choice: { client: 1, partition: orders-0, acks: all } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleProduce, choice: { broker: 1, client: 1 } }
  - { action: HandleLeaderAndIsr, choice: { broker: 2, controller: 2 } }
  - { action: Consume, choice: { client: 1, partition: orders-0 } }
  - { action: HandleZooKeeper, choice: { broker: 2 } }
  - { action: HandleConsumerFetch, choice: { broker: 1, client: 1 } }
  - { action: HandleFetch, choice: { follower: 2, leader: 1, partition: orders-0 } }
  - { action: HandleProduceResponse, choice: { broker: 1, client: 1 } }
  - { action: HandleFetch, choice: { follower: 2, leader: 1, partition: orders-0 } }
  - { action: HandleConsumerFetchResponse, choice: { broker: 1, client: 1 } }
