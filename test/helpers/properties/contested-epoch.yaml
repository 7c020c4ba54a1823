# Servers 2 and 3 both propose epoch 2. Server 3 gets it, loses its disk, and then accepts the same epoch from server 2.

property: no-split-brain-in-zookeeper
says: Each ZooKeeper epoch has at most one leader, and only a majority elects or commits
model: zookeeper
baseline: defaults-2026
config:
  clients: 0
  zookeeper: { grain: zab, election: oracle, newLeaderSteps: atOnce, snapshotTransfer: atOnce }
  budgets:
    {
      serverCrashes: 2,
      serverDiskLosses: 1,
      timeouts: 1,
      diskErrors: 0,
      truncationErrors: 0,
      stalledCommits: 0,
      staleConnections: 0,
      memberChanges: 0,
      abandonedSessions: 0,
      writes: 0,
      plainReads: 0,
      locks: 0,
    }
where: { what: two leaders in an epoch, leader: 2, epoch: 2, rival: 3 }
steps:
  - action: CrashServer # 1
    choice: { server: 3 }
  - action: LearnerLeaves # 2
    choice: { server: 1 }
  - action: LearnerLeaves # 3
    choice: { server: 2 }
  - action: ElectZooKeeperLeader # 4
    choice: { leader: 2, voters: [1, 2] }
  - action: ConnectToLeader # 5
    choice: { server: 1 }
  - action: HandleFollowerInfo # 6
    choice: { leader: 2, learner: 1 }
  - action: LearnerTimesOut # 7
    choice: { server: 1 }
  - action: RestartServer # 8
    choice: { server: 3 }
  - action: ElectZooKeeperLeader # 9
    choice: { leader: 3, voters: [1, 3] }
  - action: ConnectToLeader # 10
    choice: { server: 1 }
  - action: HandleFollowerInfo # 11
    choice: { leader: 3, learner: 1 }
  - action: HandleLeaderInfo # 12
    choice: { server: 1 }
  - action: HandleAckEpoch # 13
    choice: { leader: 3, learner: 1 }
  - action: SynchroniseLearner # 14
    choice: { leader: 3, learner: 1 }
  - action: HandleHistory # 15
    choice: { server: 1 }
  - action: HandleNewLeader # 16
    choice: { server: 1 }
  - action: HandleAck # 17
    choice: { leader: 3, learner: 1 }
  - action: CrashServer # 18
    choice: { server: 3 }
  - action: RestartServerWithoutDisk # 19
    choice: { server: 3 }
  - action: FindLeader # 20
    choice: { leader: 2, learner: 3 }
  - action: ConnectToLeader # 21
    choice: { server: 3 }
  - action: HandleFollowerInfo # 22
    choice: { leader: 2, learner: 3 }
  - action: HandleLeaderInfo # 23
    choice: { server: 3 }
  - action: HandleAckEpoch # 24
    choice: { leader: 2, learner: 3 }
  - action: SynchroniseLearner # 25
    choice: { leader: 2, learner: 3 }
  - action: HandleHistory # 26
    choice: { server: 3 }
  - action: HandleNewLeader # 27
    choice: { server: 3 }
  - action: HandleAck # 28
    choice: { leader: 2, learner: 3 }
