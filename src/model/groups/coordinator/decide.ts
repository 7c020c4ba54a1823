/**
 * The entry point of the group coordinator's rules. `decide` copies one group, lets the handler for the input change
 * that copy, and returns the new groups, the records for `__consumer_offsets` and the responses. It does no I/O and
 * keeps no clock, so its caller appends the records and runs the timers. Most successful responses are `deferred` until
 * the records are committed, whereas most errors are sent at once. `C` is the type of a committed offset.
 */
import { sameData } from "../../../engine/data.ts"
import { consumerGroupHeartbeat } from "./consumer-heartbeat.ts"
import { deleteGroup, deleteOffsets, deleteTopicOffsets, writeTombstones } from "./deletion.ts"
import type { GroupMetadata } from "./group.ts"
import { isFromAbsentMember } from "./group.variants.ts"
import { joinClassicGroup } from "./join-group.ts"
import { carryTimers, completeMemberRequest } from "./kept-timers.ts"
import { heartbeatToConsumerGroup, joinConsumerGroup, syncConsumerGroup } from "./mixed-group.ts"
import { commitOffsets, fetchOffsets } from "./offsets.ts"
import {
  addressResponse,
  type GroupContext,
  type GroupOperation,
  type GroupReply,
  respondAtOnce,
  writeGroup,
} from "./operation.ts"
import { entryOf, type GroupEntry, type GroupRecord, type GroupsById, withRecord } from "./records.ts"
import { removeMembers } from "./removal.ts"
import type { AddressedGroupResponse, GroupError, GroupInput, PostCommitInput } from "./requests.ts"
import { storeMatches } from "./subscription.ts"
import { completeStoredWrite, heartbeatToClassicGroup, syncClassicGroup } from "./sync-group.ts"
import { expire } from "./timers.ts"

export interface GroupDecision<C = number> {
  readonly groups: GroupsById<C>
  readonly records: readonly GroupRecord<C>[]
  /** To send at once. */
  readonly responses: readonly AddressedGroupResponse<C>[]
  /** For the moment when all records so far are committed: responses to send, and inputs to decide. */
  readonly deferred: readonly (AddressedGroupResponse<C> | PostCommitInput)[]
}

/** The group coordinator as a pure function of its state and one request or timeout (GroupMetadataManager). */
export function decide<C = number>(context: GroupContext, groups: GroupsById<C>, input: GroupInput<C>): GroupDecision<C>
export function decide(
  context: GroupContext,
  groups: GroupsById<unknown>,
  input: GroupInput<unknown>,
): GroupDecision<unknown> {
  const { groupId, connectionId } = context
  const before = entryOf(groups, groupId)
  const copy =
    before.group && ({ ...before.group, members: before.group.members.map((one) => ({ ...one })) } as GroupMetadata)
  const op: GroupOperation = {
    ...context,
    group: copy,
    timers: before.timers ?? [],
    records: [],
    responses: [],
    deferred: [],
  }
  const reply = handle(op, input, before)
  const { records, responses, deferred } = op
  // An error leaves a KIP-848 group as it was.
  const isError = typeof reply === "string" && reply !== "NONE"
  const group = isError && op.group?.type === "consumer" ? before.group : op.group
  if (reply !== null) {
    const isAtOnce = isError ? !waitsForLog(op, input, reply) : acknowledgesEarly(op, input)
    if (isAtOnce) responses.push(addressResponse(connectionId, reply))
    else deferred.push(addressResponse(connectionId, reply))
  }
  carryTimers(op, input, before.group, group)
  const hasSameTimers = sameData(op.timers, before.timers ?? [])
  if (records.length === 0 && hasSameTimers && sameData(group, before.group))
    return { groups, records, responses, deferred }
  if (group?.type === "consumer" && !sameData(group, before.group)) writeGroup(op, group)
  const { offsets, pending } = records.reduce(withRecord<unknown>, before)
  const after = { group, offsets, pending, ...(op.timers.length > 0 && { timers: op.timers }) }
  return { groups: { ...groups, [groupId]: after }, records, responses, deferred }
}

function handle(op: GroupOperation, input: GroupInput<unknown>, entry: GroupEntry<unknown>): GroupReply {
  const { group } = op
  const consumerGroup = group?.type === "consumer" && group.members.length > 0 ? group : null
  const classic = group?.type === "classic" ? group : null
  if (isFromAbsentMember(group, input)) return "UNKNOWN_MEMBER_ID"
  switch (input.kind) {
    case "JoinGroup":
      return consumerGroup
        ? joinConsumerGroup(op, consumerGroup, input)
        : respondAtOnce(op, joinClassicGroup(op, input))
    case "SyncGroup":
      if (consumerGroup) return syncConsumerGroup(op, consumerGroup, input)
      return classic ? respondAtOnce(op, syncClassicGroup(op, classic, input)) : "UNKNOWN_MEMBER_ID"
    case "Heartbeat":
      if (consumerGroup) return heartbeatToConsumerGroup(op, consumerGroup, input)
      return classic ? heartbeatToClassicGroup(classic, input) : "UNKNOWN_MEMBER_ID"
    case "LeaveGroup":
      return removeMembers(op, [input])[0] ?? null
    case "RemoveMembers":
      return { error: "NONE", errors: removeMembers(op, input.members) }
    case "ConsumerGroupHeartbeat":
      return consumerGroupHeartbeat(op, input)
    case "OffsetCommit":
      return commitOffsets(op, input)
    case "OffsetFetch":
      return fetchOffsets(group, entry, input)
    case "DeleteGroups":
      return deleteGroup(op, entry)
    case "OffsetDelete":
      return deleteOffsets(op, entry, input.partitions)
    case "TopicsDeleted":
      return deleteTopicOffsets(op, entry, input)
    case "OffsetExpired":
      writeTombstones(op, entry, (one) => one === input.partition)
      return null
    case "Timeout":
      expire(op, input)
      return null
    case "PatternResolved":
      if (consumerGroup) storeMatches(op, consumerGroup, input)
      return null
    case "MemberRequestStored":
      completeMemberRequest(op, input)
      return null
    default:
      if (classic) completeStoredWrite(op, classic, input)
      return null
  }
}

/**
 * Whether an error response waits for the log. Kafka throws most errors as exceptions, which sends them at once. It
 * returns these few like a normal result, so they are sent only when the earlier records are committed.
 */
function waitsForLog({ group, rules }: GroupOperation, { kind }: GroupInput<unknown>, error: GroupError): boolean {
  const isResult = kind === "Heartbeat" ? error === "REBALANCE_IN_PROGRESS" : kind === "LeaveGroup" && group !== null
  return isResult && rules.memberErrors !== "atOnce"
}

/** A mutant: a commit is acknowledged before it is replicated. */
const acknowledgesEarly = ({ rules }: GroupOperation, { kind }: GroupInput<unknown>): boolean =>
  kind === "OffsetCommit" && rules.commitAnswer === "atOnce"
