// The actions of the model that a served cluster takes, each with the type of its choice, and how to take one in place.

import type { Action } from "../../../src/engine/model.ts"
import type { LaggingFollowers } from "../../../src/model/broker/actions/replication/shrink-isr.ts"
import type { BrokerId, PartitionName } from "../../../src/model/broker/ids.ts"
import type { ReplicaPair } from "../../../src/model/broker/replica/state.ts"
import type { VoterId } from "../../../src/model/kraft/quorum/voters.ts"
import type { CoordinatorAndId } from "../../../src/model/transactions/coordinator/writes.ts"
import type { CallName } from "../../../src/model/transactions/state.ts"
import { invariant } from "../../../src/support/errors.ts"
import type { ServedModel, ServedState } from "../model/cluster.ts"

type OfBroker = { readonly broker: BrokerId }
type OfPartition = { readonly partition: PartitionName }
type OfVoter = { readonly voter: VoterId }
type OfCall = { readonly call: CallName }
/** A read of the metadata log takes all that it can get, where a search may also stop earlier. */
type Newest = { readonly upTo: "newest" }
type FollowerRequest = "Fetch" | "ListOffsets" | "OffsetsForLeaderEpoch"

/** The actions that a fault or a timer starts, each with its choice. */
export type ServedEvents = Record<
  "CrashBroker" | "ShutDownBroker" | "RestartBroker" | "RestartBrokerWithoutDisk",
  OfBroker
> &
  Record<"ExpireSession" | "ExpireLostSession", OfBroker> &
  Record<"CrashController" | "RestartController", OfVoter> &
  Record<"RemoveLaggingFollowers", LaggingFollowers> &
  Record<"ElectPeriodically", OfPartition>

type QuorumSteps = Record<
  "StandForElection" | "ResignWithoutMajority" | "LeaveEpoch" | "AbandonPreVote" | "CommitAlone",
  OfVoter
> &
  Record<"RequestVote" | "AnnounceLeader", { readonly from: VoterId; readonly to: VoterId }> &
  Record<"FetchMetadataLog", OfVoter & Newest> &
  Record<"StopController", OfVoter & OfBroker> &
  Record<"HandOverQuorum", OfVoter & OfBroker & { readonly successor: VoterId }>

type ControlSteps = Record<
  "RegisterBroker" | "LearnRegistration" | "SendHeartbeat" | "AssignReplicasToDirs",
  OfBroker
> &
  Record<"StopWithoutController" | "HandleAlterPartition" | "HandleAlterPartitionResponse", OfBroker> &
  Record<"ReadMetadata", OfBroker & Newest>

type ReplicationSteps = Record<`Handle${FollowerRequest}${"" | "Response"}`, ReplicaPair> &
  Record<"TruncateDiverged" | "RetryFetch", Omit<ReplicaPair, "leader">> &
  Record<"RetryAlterPartition", OfBroker & OfPartition> &
  Record<"CheckpointHighWatermarks", OfBroker>

type TransactionSteps = Record<"HandleInitProducerId" | "HandleAddPartitions" | "HandleEndTxn", OfCall & OfBroker> &
  Record<"ReceiveRecord" | "VerifyPartition" | "AppendMarker", OfCall & OfBroker> &
  Record<"AppendVerifiedRecord" | "AcknowledgeAppend" | "SkipUnknownPartition", OfCall> &
  Record<"ApplyTransactionState" | "CompleteTransaction" | "TimeOutTransaction", CoordinatorAndId> &
  Record<"LoadCoordinator", OfBroker>

/** All actions that a served cluster takes. */
export type ServedSteps = ServedEvents & QuorumSteps & ControlSteps & ReplicationSteps & TransactionSteps

function actionOf({ actions }: ServedModel, name: keyof ServedSteps): Action<ServedState> {
  const action = actions.get(name)
  if (action === undefined) invariant(false, `the model has no action ${name}`)
  return action
}

export const isPossible = <Name extends keyof ServedSteps>(
  cluster: ServedModel,
  name: Name,
  choice: ServedSteps[Name],
): boolean => actionOf(cluster, name).guard(cluster.state, choice)

/** Takes a step in place, if it is possible. */
export function tryStep<Name extends keyof ServedSteps>(
  cluster: ServedModel,
  name: Name,
  choice: ServedSteps[Name],
): boolean {
  const action = actionOf(cluster, name)
  if (!action.guard(cluster.state, choice)) return false
  action.effect(cluster.state, choice)
  return true
}
