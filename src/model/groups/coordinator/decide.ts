import { sameData } from "../../../engine/data.ts"
import { consumerGroupHeartbeat } from "./consumer-heartbeat.ts"
import { deleteGroup, deleteOffsets, deleteTopicOffsets, writeTombstones } from "./deletion.ts"
import type { Group } from "./group.ts"
import { isFromAbsentMember } from "./group.variants.ts"
import { joinClassicGroup } from "./join-group.ts"
import { heartbeatToConsumerGroup, joinConsumerGroup, syncConsumerGroup } from "./mixed-group.ts"
import { commitOffsets, fetchOffsets } from "./offsets.ts"
import { answerTo, type GroupContext, type Operation, type Reply, writeGroup } from "./operation.ts"
import { entryOf, type GroupEntry, type GroupRecord, type Groups, withRecord } from "./records.ts"
import { removeMembers } from "./removal.ts"
import type { GroupAnswer, GroupInput, Stored } from "./requests.ts"
import { storeMatches } from "./subscription.ts"
import { afterStoring, heartbeatToClassicGroup, syncClassicGroup } from "./sync-group.ts"
import { expire } from "./timers.ts"

export interface GroupDecision<C = number> {
  readonly groups: Groups<C>
  readonly records: readonly GroupRecord<C>[]
  /** To send at once. */
  readonly answers: readonly GroupAnswer<C>[]
  /** For the moment when all records so far are committed: responses to send, and inputs to decide. */
  readonly deferred: readonly (GroupAnswer<C> | Stored)[]
}

/** The group coordinator as a pure function of its state and one request or timeout (GroupMetadataManager). */
export function decide<C = number>(context: GroupContext, groups: Groups<C>, input: GroupInput<C>): GroupDecision<C>
export function decide(
  context: GroupContext,
  groups: Groups<unknown>,
  input: GroupInput<unknown>,
): GroupDecision<unknown> {
  const { groupId, ticket } = context
  const before = entryOf(groups, groupId)
  const copy = before.group && ({ ...before.group, members: before.group.members.map((one) => ({ ...one })) } as Group)
  const op: Operation = { ...context, group: copy, records: [], answers: [], deferred: [] }
  const reply = handle(op, input, before)
  const { records, answers, deferred } = op
  // An error is an exception in Kafka. It does not wait for the log, and leaves a KIP-848 group as it was.
  const isError = typeof reply === "string" && reply !== "NONE"
  const group = isError && op.group?.type === "consumer" ? before.group : op.group
  if (reply !== null) {
    if (acknowledgesEarly(op, input) || isError) answers.push(answerTo(ticket, reply))
    else deferred.push(answerTo(ticket, reply))
  }
  if (records.length === 0 && sameData(group, before.group)) return { groups, records, answers, deferred }
  if (group?.type === "consumer" && !sameData(group, before.group)) writeGroup(op, group)
  const after = { ...records.reduce(withRecord<unknown>, before), group }
  return { groups: { ...groups, [groupId]: after }, records, answers, deferred }
}

function handle(op: Operation, input: GroupInput<unknown>, entry: GroupEntry<unknown>): Reply {
  const { group } = op
  const modern = group?.type === "consumer" && group.members.length > 0 ? group : null
  const classic = group?.type === "classic" ? group : null
  if (isFromAbsentMember(group, input)) return "UNKNOWN_MEMBER_ID"
  switch (input.kind) {
    case "JoinGroup":
      return modern ? joinConsumerGroup(op, modern, input) : atOnce(op, joinClassicGroup(op, input))
    case "SyncGroup":
      if (modern) return syncConsumerGroup(op, modern, input)
      return classic ? atOnce(op, syncClassicGroup(op, classic, input)) : "UNKNOWN_MEMBER_ID"
    case "Heartbeat":
      if (modern) return heartbeatToConsumerGroup(op, modern, input)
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
      if (modern) storeMatches(op, modern, input)
      return null
    default:
      if (classic) afterStoring(op, classic, input)
      return null
  }
}

function atOnce(op: Operation, reply: Reply): null {
  if (reply !== null) op.answers.push(answerTo(op.ticket, reply))
  return null
}

/** A mutant: a commit is acknowledged before it is replicated. */
const acknowledgesEarly = ({ rules }: Operation, { kind }: GroupInput<unknown>): boolean =>
  kind === "OffsetCommit" && rules.commitAnswer === "atOnce"
