# Server 3 begins epoch 2 without a write. Server 5 commits that write in epoch 3 with servers 1 and 2, and server 1 loses its disk.
# Servers 2, 4 and 5 still have the write and have accepted epoch 3. But the current epoch of server 4 is 1, so it votes for server 3.

property: acknowledged-writes-survive
says: Every acknowledged write is on the disks of a majority, and every later leader has it
model: zookeeper
baseline: defaults-2026
config:
  servers: 5
  clients: 0
  zookeeper: { grain: zab, election: oracle, electors: anyQuorum, newLeaderSteps: atOnce, snapshotTransfer: atOnce }
  budgets:
    {
      serverCrashes: 1,
      serverDiskLosses: 1,
      timeouts: 7,
      transactions: 1,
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
where: { what: a leader is without it, leader: 3, zxid: 1000003 }
steps:
  - action: ProposeWrite # 1
    choice: { leader: 5 }
  - action: HandleProposal # 2
    choice: { server: 4 }
  - action: LearnerTimesOut # 3
    choice: { server: 1 }
  - action: LearnerTimesOut # 4
    choice: { server: 2 }
  - action: LearnerTimesOut # 5
    choice: { server: 3 }
  - action: LearnerTimesOut # 6
    choice: { server: 4 }
  - action: LeaderStepsDown # 7
    choice: { leader: 5 }
  - action: ElectZooKeeperLeader # 8
    choice: { leader: 3, voters: [1, 2, 3] }
  - action: ConnectToLeader # 9
    choice: { server: 1 }
  - action: HandleFollowerInfo # 10
    choice: { leader: 3, learner: 1 }
  - action: ConnectToLeader # 11
    choice: { server: 2 }
  - action: HandleFollowerInfo # 12
    choice: { leader: 3, learner: 2 }
  - action: HandleLeaderInfo # 13
    choice: { server: 1 }
  - action: HandleAckEpoch # 14
    choice: { leader: 3, learner: 1 }
  - action: HandleLeaderInfo # 15
    choice: { server: 2 }
  - action: HandleAckEpoch # 16
    choice: { leader: 3, learner: 2 }
  - action: LearnerTimesOut # 17
    choice: { server: 1 }
  - action: LearnerTimesOut # 18
    choice: { server: 2 }
  - action: LeaderStepsDown # 19
    choice: { leader: 3 }
  - action: ElectZooKeeperLeader # 20
    choice: { leader: 5, voters: [1, 2, 5] }
  - action: ConnectToLeader # 21
    choice: { server: 1 }
  - action: HandleFollowerInfo # 22
    choice: { leader: 5, learner: 1 }
  - action: ConnectToLeader # 23
    choice: { server: 2 }
  - action: HandleFollowerInfo # 24
    choice: { leader: 5, learner: 2 }
  - action: HandleLeaderInfo # 25
    choice: { server: 1 }
  - action: HandleAckEpoch # 26
    choice: { leader: 5, learner: 1 }
  - action: HandleLeaderInfo # 27
    choice: { server: 2 }
  - action: HandleAckEpoch # 28
    choice: { leader: 5, learner: 2 }
  - action: SynchroniseLearner # 29
    choice: { leader: 5, learner: 1 }
  - action: HandleHistory # 30
    choice: { server: 1 }
  - action: HandleNewLeader # 31
    choice: { server: 1 }
  - action: HandleAck # 32
    choice: { leader: 5, learner: 1 }
  - action: SynchroniseLearner # 33
    choice: { leader: 5, learner: 2 }
  - action: HandleHistory # 34
    choice: { server: 2 }
  - action: HandleNewLeader # 35
    choice: { server: 2 }
  - action: HandleAck # 36
    choice: { leader: 5, learner: 2 }
  - action: FindLeader # 37
    choice: { leader: 5, learner: 4 }
  - action: ConnectToLeader # 38
    choice: { server: 4 }
  - action: HandleFollowerInfo # 39
    choice: { leader: 5, learner: 4 }
  - action: HandleLeaderInfo # 40
    choice: { server: 4 }
  - action: CrashServer # 41
    choice: { server: 1 }
  - action: RestartServerWithoutDisk # 42
    choice: { server: 1 }
  - action: LearnerTimesOut # 43
    choice: { server: 4 }
  - action: ElectZooKeeperLeader # 44
    choice: { leader: 3, voters: [1, 3, 4] }
  - action: ConnectToLeader # 45
    choice: { server: 1 }
  - action: HandleFollowerInfo # 46
    choice: { leader: 3, learner: 1 }
  - action: ConnectToLeader # 47
    choice: { server: 4 }
  - action: HandleFollowerInfo # 48
    choice: { leader: 3, learner: 4 }
  - action: HandleLeaderInfo # 49
    choice: { server: 1 }
  - action: HandleAckEpoch # 50
    choice: { leader: 3, learner: 1 }
  - action: HandleLeaderInfo # 51
    choice: { server: 4 }
  - action: HandleAckEpoch # 52
    choice: { leader: 3, learner: 4 }
