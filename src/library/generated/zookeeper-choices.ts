/** The choice of each action. Written by `npm run generate -- schema`. */
export interface ZooKeeperChoices {
  AbandonSession: { client: string }
  ApplyCommitted: { server: number }
  ApplyStalledCommit: { server: number }
  BeginSnapshot: { server: number; pause: string }
  BeginSnapshotBeforeSessions: { server: number }
  ClientCloses: { client: string }
  ClientConnects: { client: string; server: number }
  ClientCreates: { client: string; mode: string }
  ClientDisconnects: { client: string }
  ClientLocks: { client: string }
  ClientReads: { client: string }
  ClientReadsWithoutSync: { client: string }
  ClientReceives: { client: string }
  ClientWatches: { client: string }
  ClientWrites: { client: string }
  ConcludeElection: { server: number }
  ConcludeElectionEarly: { server: number }
  ConnectToLeader: { server: number }
  CountVotesAgain: { server: number }
  CrashClient: { client: string }
  CrashServer: { server: number }
  CutLink: { from: string; to: string; inFlight: string }
  CutSite: { site: string }
  ElectZooKeeperLeader: { leader: number; voters: ReadonlyArray<number> }
  ExpireLostSession: { client: string }
  ExpireSession: { client: string }
  FailSite: { site: string }
  FailToLog: { server: number }
  FailToTruncate: { server: number }
  FailToWriteEpoch: { server: number }
  FindLeader: { leader: number; learner: number }
  FinishSnapshot: { server: number }
  FollowerJoins: { server: number; leader: number }
  FollowerLeaves: { server: number }
  HandleAck: { leader: number; learner: number }
  HandleAckEpoch: { leader: number; learner: number }
  HandleCommit: { server: number }
  HandleFollowerInfo: { leader: number; learner: number }
  HandleHistory: { server: number }
  HandleInform: { server: number }
  HandleLeaderInfo: { server: number }
  HandleNewLeader: { server: number }
  HandleNotification: { from: number; to: number }
  HandleProposal: { server: number }
  HandleRequest: { leader: number; learner: number }
  HandleRevalidated: { server: number }
  HandleRevalidation: { leader: number; learner: number }
  HandleSync: { leader: number; learner: number }
  HandleSynced: { server: number }
  HandleSynchronisation: { server: number }
  HandleUpToDate: { server: number }
  HealLink: { from: string; to: string }
  HealSite: { site: string }
  LeaderStepsDown: { server?: number; leader?: number }
  LearnerLeaves: { server: number }
  LearnerTimesOut: { server: number }
  LeaveWithStalledCommit: { server: number }
  LogTransaction: { server: number }
  LoseVoteConnection: { server: number; other: number }
  PrepareForNewLeader: { server: number }
  ProposeNodeChange: { leader: number; change: string }
  ProposeWrite: { leader: number }
  RemoveEphemerals: Record<string, never>
  RenewVoteConnection: { server: number; other: number }
  ResendNotification: { from: number; to: number }
  RestartClient: { client: string }
  RestartServer: { server: number }
  RestartServerWithLostTail: { server: number }
  RestartServerWithMembers: { server: number; members: ReadonlyArray<number> }
  RestartServerWithoutDisk: { server: number }
  RestartServerWithoutLeadersSnapshot: { server: number }
  RestartServerWithoutSnapshots: { server: number }
  SendSnapshot: { leader: number; learner: number }
  ServeRequest: { server: number; client: string }
  SynchroniseLearner: { leader: number; learner: number }
}
