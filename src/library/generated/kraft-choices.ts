/** The choice of each action. Written by `npm run generate -- schema`. */
export interface KraftChoices {
  AbandonPreVote: { voter: number }
  AbortAbandonedTransaction: { broker: number; id: string }
  AbortTransaction: { producer: number }
  AcknowledgeAppend: { call: string }
  AcknowledgeLeaderLate: { voter: number }
  AddBroker: { broker: number }
  AddVoter: { voter: number }
  AlterMinInsyncReplicas: { topic: string; minInsyncReplicas: number }
  AnnounceLeader: { from: number; to: number }
  AnnounceResignation: { from: number; to: number }
  AnswerAsFollower: { call: string; broker: number }
  AnswerFetchLate: { from: number; to: number }
  AppendMarker: { call: string; broker: number }
  AppendVerifiedRecord: { call: string }
  ApplyTransactionState: { broker: number; id: string }
  ApplyTransactionVersion: { broker: number }
  AssignReplicasToDirs: { broker: number }
  AutoCommit: { member: number }
  BeginTransaction: { producer: number; partitions: ReadonlyArray<string>; result: string }
  CancelReassignment: { partition: string }
  ChangeController: { keeps: number }
  ChangeTransactionVersion: { version: number }
  CheckpointHighWatermarks: { broker: number }
  CommitAlone: Record<string, never>
  CommitBeforeFlush: { producer: number }
  CommitMetadata: Record<string, never>
  CommitTransaction: { producer: number }
  CompleteTransaction: { broker: number; id: string }
  ConnectionTimesOut: { broker: number; client: number }
  Consume: { client: number; partition: string }
  CrashBroker: { broker: number }
  CrashController: { voter: number }
  CrashProducer: { producer: number }
  CreateMissingTopic: { topic: string; startIndex: number; broker: number; client: number }
  CreateTopic: { topic: string; startIndex: number }
  CutLink: { from: string; to: string; inFlight: string }
  CutSite: { site: string }
  DelayChannel: { channels: string; from: string; to: string }
  DeleteOldRecord: { broker: number; partition: string }
  DeleteRecords: { broker: number; partition: string }
  DeleteSnapshot: { voter: number }
  DeleteTopic: { topic: string }
  ElectPeriodically: { partition: string }
  ElectPreferredLeader: { partition: string }
  ElectUncleanLeader: { partition: string }
  ExpandTopic: { topic: string }
  ExpireLostSession: { broker: number }
  ExpireSession: { broker: number }
  ExpireTransactionalId: { broker: number; id: string }
  FailDisk: { broker: number; partition: string }
  FailSite: { site: string }
  FailToApplyRecord: { voter: number }
  FailToLoadSnapshot: { voter: number }
  FetchAsFormerLeader: { voter: number }
  FetchMetadataLog: { voter: number; upTo: string }
  FetchOffset: { member: number; broker: number }
  FinishRead: { partition: string; broker: number }
  GiveUpRecord: { producer: number }
  HandOverQuorum: { broker: number; voter: number; successor: number }
  HandleAddPartitions: { call: string; broker: number }
  HandleAlterPartition: { broker: number }
  HandleAlterPartitionResponse: { broker: number }
  HandleConsumerFetch: { broker: number; client: number }
  HandleConsumerFetchResponse: { broker: number; client: number }
  HandleConsumerListOffsets: { broker: number; client: number }
  HandleConsumerListOffsetsResponse: { broker: number; client: number }
  HandleConsumerOffsetsForLeaderEpoch: { broker: number; client: number }
  HandleConsumerOffsetsForLeaderEpochResponse: { broker: number; client: number }
  HandleEndTxn: { call: string; broker: number }
  HandleFetch: { follower: number; leader: number; partition: string }
  HandleFetchResponse: { follower: number; leader: number; partition: string }
  HandleInitProducerId: { call: string; broker: number }
  HandleListOffsets: { follower: number; leader: number; partition: string }
  HandleListOffsetsResponse: { follower: number; leader: number; partition: string }
  HandleMetadata: { broker: number; client: number }
  HandleMetadataResponse: { broker: number; client: number }
  HandleOffsetCommit: { call: string; broker: number }
  HandleOffsetsForLeaderEpoch: { follower: number; leader: number; partition: string }
  HandleOffsetsForLeaderEpochResponse: { follower: number; leader: number; partition: string }
  HandleProduce: { broker: number; client: number }
  HandleProduceResponse: { broker: number; client: number }
  HealLink: { from: string; to: string }
  HealSite: { site: string }
  LearnAssignment: { member: number; broker: number }
  LearnRegistration: { broker: number }
  LearnTransactionVersion: { producer: number }
  LeaveEpoch: { voter: number }
  LeaveReplacedBroker: { broker: number; client: number }
  LoadCoordinator: { broker: number }
  LoadSnapshot: { broker: number }
  LookUpLatestOffset: { client: number; partition: string }
  LoseSnapshot: { voter: number }
  MissDeletedTopic: { call: string }
  MoveInputPartition: { member: number; broker: number }
  PollInput: { member: number }
  PollInputAndAbort: { member: number }
  ProcessInput: { member: number }
  Produce: { client: number; partition: string; acks: string }
  ReadMetadata: { broker: number; upTo: string }
  ReadPartition: { partition: string; broker: number }
  ReassignPartition: { partition: string; replicas: ReadonlyArray<number> }
  ReassignReplica: { partition: string; from: number; to: number }
  RebalanceLeader: { partition: string }
  ReceiveRecord: { call: string; broker: number }
  RefuseRecord: { producer: number }
  RegisterAgain: { broker: number }
  RegisterBeforeFencing: { broker: number }
  RegisterBroker: { broker: number }
  RemovalTimesOut: Record<string, never>
  RemoveBroker: { broker: number }
  RemoveReplica: { partition: string; broker: number }
  RemoveVoter: { voter: number }
  RepeatMarker: { call: string }
  RepeatRequest: { call: string }
  ReplaceOwner: { member: number; broker: number }
  ReportOfflineReplicas: { broker: number }
  RequestMetadata: { broker: number; client: number }
  RequestTimesOut: { client: number; role: string; partition?: string }
  RequestVote: { from: number; to: number }
  ResignWithoutMajority: { voter: number }
  RestartBroker: { broker: number }
  RestartBrokerWithoutDisk: { broker: number }
  RestartBrokerWithoutTail: { broker: number }
  RestartController: { voter: number }
  RestartControllerWithMembers: { voter: number; members: ReadonlyArray<number> }
  RestartControllerWithoutDisk: { voter: number }
  RestartControllerWithoutTail: { voter: number }
  RestoreSnapshot: { voter: number }
  RetryAlterPartition: { broker: number; partition: string }
  RetryFetch: { follower: number; partition: string }
  RetryProduce: { client: number }
  ReverseReplicas: { partition: string }
  SendHeartbeat: { broker: number }
  SendRecord: { producer: number; partition: string }
  ShrinkIsr: { leader: number; follower: number; partition: string }
  ShrinkIsrJointly: { leader: number; partition: string }
  ShrinkIsrOfSlowFollower: { leader: number; follower: number; partition: string }
  ShutDownBroker: { broker: number }
  SkipMarker: { call: string }
  SkipUnknownPartition: { call: string }
  StandForElection: { voter: number }
  StartProducer: { producer: number }
  StartSecondBroker: { broker: number }
  StopController: { broker: number; voter: number }
  StopLeading: { voter: number }
  StopWithoutController: { broker: number }
  TimeOutEarly: { voter: number }
  TimeOutOffsetCommit: { call: string }
  TimeOutStateWrite: { broker: number; id: string }
  TimeOutTransaction: { broker: number; id: string }
  TruncateDiverged: { follower: number; partition: string }
  UnloadGroupCoordinator: { call: string }
  UnregisterBroker: { broker: number }
  ValidatePosition: { client: number; partition: string }
  VerifyPartition: { call: string; broker: number }
}
