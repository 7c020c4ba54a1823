import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import type { Where } from "../../engine/property.ts"
import type { PartitionName } from "../broker/ids.ts"
import { topicOf } from "../broker/names.ts"
import { listHolders } from "./codec.ts"
import type { GroupDecision } from "./coordinator/decide.ts"
import { type OffsetsByPartition, partitionsIn } from "./coordinator/group.ts"
import { entryOf, type GroupEntry, type GroupRecord } from "./coordinator/records.ts"
import type { GroupInput } from "./coordinator/requests.ts"
import {
  consumerOf,
  type GroupCall,
  type GroupConsumer,
  type GroupIncident,
  type GroupModelState,
  groupId,
  union,
  without,
} from "./state.ts"

// Records the facts that properties check. With `prompt`, many things happen within one step, so a property that only
// looks at the state after the step would miss them. A bad event is therefore recorded as an incident when it first
// occurs.

export function noteIncident({ history }: Draft<GroupModelState>, incident: GroupIncident, where: Where): void {
  if (history.incidents[incident] === undefined) history.incidents[incident] = where as Draft<Where>
}

export const recordName = ({
  partition,
  offset,
}: {
  readonly partition: PartitionName
  readonly offset: number
}): string => `${partition}@${offset}`

type RecordPosition = Parameters<typeof recordName>[0]

/** These positions will not be committed, so the records before them may be processed once more. */
export function noteUnsaved(draft: Draft<GroupModelState>, positions: OffsetsByPartition): void {
  const { unsavedOffsets } = draft.history
  for (const [partition, offset] of Object.entries(positions)) {
    if (offset > (unsavedOffsets[partition] ?? 0)) unsavedOffsets[partition] = offset
    forgetRepeats(draft, { partition, offset })
  }
}

function forgetRepeats({ history }: Draft<GroupModelState>, end: RecordPosition): void {
  const kept = current(history.repeated).filter(
    ({ partition, offset }) => partition !== end.partition || offset >= end.offset,
  )
  if (kept.length < history.repeated.length) history.repeated = kept
}

export const uncommittedOf = ({ positions, uncommitted }: GroupConsumer): OffsetsByPartition =>
  Object.fromEntries(uncommitted.map((one) => [one, positions[one] ?? 0]))

/**
 * Records that a handler has processed a record. Processing it again is a `repeat`, and it is also a `needlessRepeat`
 * unless a failure explains it. A record below `unsavedOffsets`, the positions that could not be committed, may be
 * repeated once for that failure, and `repeated` lists the records that have used this up.
 */
export function noteProcessed(
  draft: Draft<GroupModelState>,
  consumer: string,
  record: RecordPosition,
  own: GroupConsumer | undefined = draft.consumers[consumer],
): void {
  const { history } = draft
  const where = { consumer, record: recordName(record) }
  if (!history.processed.includes(where.record)) {
    history.processed = union(history.processed, [where.record])
    return
  }
  noteIncident(draft, "repeat", where)
  // A consumer that was refused or displaced keeps reading until it gets the error.
  const { partition, offset } = record
  const outsiders = [...Object.keys(history.refusals), ...history.displaced]
  if (outsiders.some((name) => offset < (draft.consumers[name]?.positions[partition] ?? 0))) return
  if (
    offset >= (history.unsavedOffsets[partition] ?? 0) ||
    history.repeated.some((one) => recordName(one) === where.record)
  )
    noteIncident(draft, "needlessRepeat", where)
  else if (own && mayStillCommit(own, partition) && !isAwaitedElsewhere(draft, consumer, record))
    history.repeated = [...current(history.repeated), { partition, offset }].sort((a, b) =>
      recordName(a) < recordName(b) ? -1 : 1,
    )
}

const mayStillCommit = ({ uncommitted, tasks }: GroupConsumer, partition: PartitionName): boolean =>
  uncommitted.includes(partition) && !tasks.some(({ does }) => does === "lost")

/** Whether the same cause can make another consumer process this record: it has, awaits or commits a position that is not past it. */
function isAwaitedElsewhere(
  { consumers, connections }: GroupModelState,
  consumer: string,
  record: RecordPosition,
): boolean {
  const { partition } = record
  const isBehind = (offset: number | undefined): boolean => offset !== undefined && offset <= record.offset
  const goesBack = ({ request }: GroupCall): boolean =>
    request.kind === "OffsetFetch"
      ? request.partitions.includes(partition)
      : request.kind === "OffsetCommit" && isBehind(request.offsets[partition])
  return Object.entries(consumers).some(
    ([name, { positions, tasks }]) =>
      name !== consumer &&
      (isBehind(positions[partition]) ||
        tasks.some((task) => "offset" in task && task.partition === partition && isBehind(task.offset)) ||
        connections[name]?.calls.some(goesBack)),
  )
}

/**
 * Records where a consumer starts to read a partition. `committed` is the offset in the coordinator's response: −1 if
 * there is none, and undefined if the request failed. Starting elsewhere without a −1 is a `blindReset`.
 */
export function noteStart(
  draft: Draft<GroupModelState>,
  start: { readonly consumer: string; readonly partition: PartitionName; readonly position: number },
  committed: number | undefined,
): void {
  draft.history.firstPositions[start.partition] ??= start.position
  if (committed !== -1 && committed !== start.position) noteIncident(draft, "blindReset", start)
}

/**
 * Raises the offsets that the coordinator must keep, when a consumer learns that its commit has succeeded. If a lower
 * offset has replaced the commit in the meantime (`overtaken`), only that one counts.
 */
export function noteAcknowledged(draft: Draft<GroupModelState>, consumer: string, offsets: OffsetsByPartition): void {
  const { acknowledgedOffsets, overtaken, unsavedOffsets } = draft.history
  for (const [partition, offset] of Object.entries(offsets)) {
    const kept = Math.min(offset, overtaken[consumer]?.[partition] ?? offset)
    acknowledgedOffsets[partition] = Math.max(kept, acknowledgedOffsets[partition] ?? 0)
    if (offset >= (unsavedOffsets[partition] ?? Number.POSITIVE_INFINITY)) forgetRepeats(draft, { partition, offset })
  }
}

const lowerOffset = (offsets: OffsetsByPartition, { partition, offset }: RecordPosition): OffsetsByPartition => ({
  ...offsets,
  [partition]: Math.min(offset, offsets[partition] ?? offset),
})

/** A lower offset replaces the commits before it, even if their responses have yet to arrive. Later commits are protected again. */
function noteOvertaken({ history, connections }: Draft<GroupModelState>, to: RecordPosition): void {
  const isReplaced = ({ request, response }: GroupCall): boolean =>
    request.kind === "OffsetCommit" && response !== "sent" && (request.offsets[to.partition] ?? -1) > to.offset
  for (const [name, { calls }] of Object.entries(connections))
    if (calls.some(isReplaced)) history.overtaken[name] = lowerOffset(history.overtaken[name] ?? {}, to)
}

/** A commit has lowered a stored offset, so the coordinator need not keep the higher one. */
function noteFall(draft: Draft<GroupModelState>, to: RecordPosition): void {
  const { history } = draft
  history.fallenOffsets = lowerOffset(history.fallenOffsets, to)
  if (to.partition in history.acknowledgedOffsets)
    history.acknowledgedOffsets = lowerOffset(history.acknowledgedOffsets, to)
  noteOvertaken(draft, to)
}

/** The coordinator need not keep this offset any longer, and the records before it may be processed once more. */
export function noteExpiry(draft: Draft<GroupModelState>, partition: PartitionName, offset: number): void {
  draft.history.acknowledgedOffsets[partition] = -1
  noteOvertaken(draft, { partition, offset: -1 })
  noteUnsaved(draft, { [partition]: offset })
}

/**
 * Records that the group has gone on without these consumers, which may still believe that they own partitions. The
 * exemption ends when a consumer joins without partitions (`noteFreshJoin`), or has recovered.
 */
export function noteEvicted({ history }: Draft<GroupModelState>, consumers: readonly string[]): void {
  if (consumers.length > 0) history.evicted = union(history.evicted, consumers)
}

export function noteFreshJoin({ history }: Draft<GroupModelState>, consumer: string): void {
  if (history.evicted.includes(consumer)) history.evicted = without(history.evicted, [consumer])
}

/** A join can be on its way when a timer expires. It then ends the exemption when it arrives. */
export function noteArrival(draft: Draft<GroupModelState>, consumer: string, input: GroupInput): void {
  const isJoin = input.kind === "JoinGroup" || (input.kind === "ConsumerGroupHeartbeat" && input.memberEpoch === 0)
  if (!isJoin || !draft.history.evicted.includes(consumer)) return
  const own = draft.consumers[consumer]
  if (own?.phase === "joining" && own.owned.length === 0) noteFreshJoin(draft, consumer)
}

/**
 * Checks each decision of a coordinator for two incidents: a commit for a partition that another member holds, and a
 * KIP-848 member that is assigned a partition of a topic which it does not subscribe to.
 */
export function noteDecision(
  draft: Draft<GroupModelState>,
  before: GroupEntry,
  input: GroupInput,
  { groups, records }: GroupDecision,
): void {
  if (input.kind === "OffsetCommit" && records.length > 0)
    for (const partition of partitionsIn(input.offsets)) {
      const offset = input.offsets[partition] ?? 0
      const holder = listHolders(before.group).find(
        ({ memberId, held }) => memberId !== input.memberId && held.includes(partition),
      )
      if (holder)
        noteIncident(draft, "foreignCommit", {
          consumer: consumerOf(input.memberId),
          partition,
          other: consumerOf(holder.memberId),
        })
      if (offset < (before.offsets[partition] ?? 0)) noteFall(draft, { partition, offset })
    }
  const { group } = entryOf(groups, groupId)
  if (input.kind === "ConsumerGroupHeartbeat" && group?.type === "consumer") {
    const member = group.members.find(({ memberId }) => memberId === input.memberId)
    const partition = partitionsIn(member?.assigned ?? {}).find((one) => !member?.topics.includes(topicOf(one)))
    if (partition) noteIncident(draft, "unsubscribed", { consumer: consumerOf(input.memberId), partition })
  }
}

/**
 * Must see every committed record in log order, even if its coordinator never responds. That is because epochs start
 * again when a group is deleted or changes its type. A static successor counts as its predecessor. It reports the
 * incident `sharedEpoch` if two members have held a partition in the same epoch.
 */
export function noteCommitted(draft: Draft<GroupModelState>, record: GroupRecord): void {
  if (!("group" in record)) return
  const { history } = draft
  const { group } = record
  if (!group) {
    history.holders = {}
    return
  }
  const holders = Object.fromEntries(
    Object.entries(current(history.holders)).filter(([, { type }]) => type === group.type),
  )
  for (const { memberId, instanceId, epoch, held } of listHolders(group))
    for (const partition of epoch > 0 ? held : []) {
      const last = holders[partition]
      const holder = instanceId ?? memberId
      if (last?.epoch === epoch && last.holder !== holder) noteIncident(draft, "sharedEpoch", { partition, epoch })
      holders[partition] = { holder, epoch, type: group.type }
    }
  history.holders = holders
}
