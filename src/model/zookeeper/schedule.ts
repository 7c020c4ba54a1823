import { words } from "../schedule.ts"
import type { ZooKeeperBehaviour } from "./behaviour/index.ts"

const atomic = words(`
  ElectZooKeeperLeader FollowerJoins FollowerLeaves LeaderStepsDown ServeRequest ApplyCommitted ExpireLostSession
  RemoveEphemerals RestartServer`)

const peers = words(`
  ElectZooKeeperLeader FindLeader HandleNotification ConcludeElection CountVotesAgain ResendNotification
  ConnectToLeader HandleFollowerInfo HandleLeaderInfo HandleAckEpoch SynchroniseLearner SendSnapshot
  HandleSynchronisation HandleHistory HandleNewLeader PrepareForNewLeader HandleUpToDate LogTransaction
  ApplyCommitted HandleProposal HandleCommit HandleInform HandleAck ServeRequest HandleRequest HandleSync
  HandleRevalidation HandleSynced HandleRevalidated ExpireLostSession RemoveEphemerals LearnerLeaves LeaderStepsDown
  RestartServer FinishSnapshot`)

/** The fixed order of the steps of an ensemble. See `inFixedOrder`. */
export const ensembleSchedule = ({ grain }: Pick<ZooKeeperBehaviour, "grain">): readonly string[] =>
  grain === "atomic" ? atomic : peers

/** The steps that the model `zookeeper` has after those. */
export const plainSchedule = words(`
  ClientConnects ClientReceives ClientDisconnects RestartClient RenewVoteConnection ApplyStalledCommit HealLink
  HealSite`)
