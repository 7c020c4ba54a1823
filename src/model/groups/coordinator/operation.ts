// The working state of the group coordinator while it handles one input, which is a request or a timeout. The result is
// called a decision: the changed group, the records to append to `__consumer_offsets`, and the responses. decide.ts creates
// a `GroupOperation`, the handlers in this folder fill it in, and runtime.ts carries out the decision.

import type { PartitionName, TopicName } from "../../broker/ids.ts"
import type { Subscription } from "../assignors.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import type { ClassicMember, ConnectionId, GroupMetadata } from "./group.ts"
import type { KeptTimer } from "./kept-timers.ts"
import type { GroupRecord } from "./records.ts"
import type { AddressedGroupResponse, GroupError, GroupResponse, PostCommitInput } from "./requests.ts"

/** Reads and writes the metadata of classic members whose protocol type is `consumer`. Reading gives null for other bytes. */
export interface ConsumerCodec {
  /** Reads only the fields up to `version`. */
  subscriptionOf(metadata: string, version?: number): (Subscription & { readonly rackId?: string | null }) | null
  /** Also null if an assignor has added data of its own, which an upgrade would lose. */
  partitionsOf(assignment: string): readonly PartitionName[] | null
  /** In the version of the member's `metadata`. */
  assignmentOf(partitions: readonly PartitionName[], metadata?: string): string
}

/** All that a decision depends on, besides the group and the input. */
export interface GroupContext {
  /** The values of the coordinator's rule choices, which select the behaviour of a release. */
  readonly rules: CoordinatorRules
  readonly codec: ConsumerCodec
  /** The partitions that exist. */
  readonly partitions: readonly PartitionName[]
  readonly groupId: string
  readonly connectionId: ConnectionId
  /** An id that nobody has had, in case a newcomer needs one. */
  readonly newMemberId: string
  /** False within `group.consumer.assignment.interval.ms` of the last target assignment. */
  readonly mayAssign: boolean
  /** Compiles an RE2 pattern, or returns null for an invalid one. Only a subscription by pattern needs it. */
  readonly compile?: (regex: string) => { matches(topic: TopicName): boolean } | null
}

/** A decision while it is made. `group` is a copy, so the rules change it in place, as Kafka's do. */
export interface GroupOperation extends GroupContext {
  group: GroupMetadata | null
  /** The running timers that cannot be derived from the group's state, and so are kept beside it. */
  timers: readonly KeptTimer[]
  /** To append to the log. */
  readonly records: GroupRecord<unknown>[]
  /** To send at once. */
  readonly responses: AddressedGroupResponse<unknown>[]
  /**
   * What waits until all records so far are committed: responses to send, and follow-up inputs that the coordinator then
   * handles (`PostCommitInput`), such as "the assignment is stored".
   */
  readonly deferred: (AddressedGroupResponse<unknown> | PostCommitInput)[]
}

/** An error, a response, or null if the request is held or has its response already. */
export type GroupReply = GroupError | GroupResponse<unknown> | null

export const addressResponse = (
  to: ConnectionId,
  reply: GroupError | GroupResponse<unknown>,
): AddressedGroupResponse<unknown> => (typeof reply === "string" ? { to, error: reply } : { to, ...reply })

/** Responds without waiting for the log. */
export function respondAtOnce(op: GroupOperation, reply: GroupReply): null {
  if (reply !== null) op.responses.push(addressResponse(op.connectionId, reply))
  return null
}

/** Responds to the JoinGroup or SyncGroup of a member, if the coordinator is holding one until the rebalance proceeds. */
export function release(
  op: GroupOperation,
  member: ClassicMember,
  held: "awaitingJoin" | "awaitingSync",
  reply: GroupError | GroupResponse,
): void {
  const connectionId = member[held]
  if (connectionId !== null) op.responses.push(addressResponse(connectionId, reply))
  member[held] = null
}

export function writeGroup(op: GroupOperation, group: GroupMetadata): void {
  op.records.push({ groupId: op.groupId, group })
}
