import { splitWords } from "../schedule.ts"
import type { ZooKeeperBehaviour } from "./behaviour/index.ts"

const atomic = splitWords(`
  ElectZooKeeperLeader FollowerJoins FollowerLeaves LeaderStepsDown ServeRequest ApplyCommitted ExpireLostSession
  RemoveEphemerals RestartServer`)

const peers = splitWords(`
  ElectZooKeeperLeader FindLeader HandleNotification ConcludeElection CountVotesAgain ResendNotification
  ConnectToLeader HandleFollowerInfo HandleLeaderInfo HandleAckEpoch SynchroniseLearner SendSnapshot
  HandleSynchronisation HandleHistory HandleNewLeader PrepareForNewLeader HandleUpToDate LogTransaction
  ApplyCommitted HandleProposal HandleCommit HandleInform HandleAck ServeRequest HandleRequest HandleSync
  HandleRevalidation HandleSynced HandleRevalidated ExpireLostSession RemoveEphemerals LearnerLeaves LeaderStepsDown
  RestartServer FinishSnapshot`)

/**
 * The order in which a fair schedule runs the actions of an ensemble (`inFixedOrder`). It leads to the state at which
 * saved traces begin, so it must never change.
 */
export const ensembleSchedule = ({ grain }: Pick<ZooKeeperBehaviour, "grain">): readonly string[] =>
  grain === "atomic" ? atomic : peers

/** The order of the remaining actions of the model `zookeeper`, which come after those of `ensembleSchedule`. */
export const plainSchedule = splitWords(`
  ClientConnects ClientReceives ClientDisconnects RestartClient RenewVoteConnection ApplyStalledCommit HealLink
  HealSite`)
