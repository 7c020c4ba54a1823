/**
 * The records of `__consumer_offsets`, and how a coordinator rebuilds its groups and offsets by replaying them. An
 * offset that a transaction has written stays pending until the transaction's marker. `C` is the type of a committed
 * offset.
 */
import type { PartitionName } from "../../broker/ids.ts"
import type { MemberOffset, TxnLogRecord, TxnMarker } from "../../transactions/entries.ts"
import {
  type CommitsByPartition,
  noOffsets,
  type OffsetStore,
  storedIn,
  withCommitted,
  withMarker,
  withPending,
  withTombstones,
} from "../../transactions/offsets/offset-store.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import { storesAllAssignors } from "./classic.variants.ts"
import {
  type ClassicGroupMetadata,
  type ClassicMember,
  emptyClassicGroup,
  type GroupMetadata,
  type MemberProtocol,
  newClassicMember,
} from "./group.ts"
import { storedFixNotes } from "./group.variants.ts"
import type { KeptTimer } from "./kept-timers.ts"
import type { GroupOffsetCommit } from "./requests.ts"

/** A batch of `__consumer_offsets`. Kafka splits a group of KIP-848 into several records, which it appends as one. */
export type GroupRecord<C = number> = { readonly groupId: string } & (
  | { readonly group: GroupMetadata | null }
  | { readonly offsets: CommitsByPartition<C> }
  | { readonly tombstones: readonly PartitionName[] }
  /** What compaction leaves of all earlier records. */
  | { readonly entry: GroupEntry<C> }
)

/** What TxnOffsetCommit writes. It travels as the one offset of a transaction's request. */
export interface PendingCommit<C = number> extends MemberOffset {
  readonly groupId: string
  readonly commit: GroupOffsetCommit<C>
}

/** The coordinator appends its own records, and transactions append the others. */
export type OffsetsLogContent<C = number> = GroupRecord<C> | (TxnLogRecord & PendingCommit<C>) | TxnMarker

export interface GroupEntry<C = number> extends OffsetStore<C> {
  /** Null beside offsets if the coordinator has dropped the group from its memory. */
  readonly group: GroupMetadata | null
  /** Only in memory. Absent if there are none. */
  readonly timers?: readonly KeptTimer[]
}

/** What a coordinator knows, by group id. */
export type GroupsById<C = number> = Readonly<Record<string, GroupEntry<C>>>

export const unknownGroup: GroupEntry<never> = { group: null, ...noOffsets }

export const entryOf = <C = number>(groups: GroupsById<C>, groupId: string): GroupEntry<C> =>
  (Object.hasOwn(groups, groupId) && groups[groupId]) || unknownGroup

/** A deleted group takes no memory. */
export function storeGroup<C>(groups: Map<string, GroupEntry<C>>, groupId: string, entry: GroupEntry<C>): void {
  if (entry.group === null && storedIn(entry).length === 0) groups.delete(groupId)
  else groups.set(groupId, entry)
}

/** A group after one of its records. An offset without a group creates an empty one (OffsetMetadataManager.replay). */
export function withRecord<C>(entry: GroupEntry<C>, record: Exclude<OffsetsLogContent<C>, TxnMarker>): GroupEntry<C> {
  if ("entry" in record) return record.entry
  if ("group" in record) return { ...entry, group: record.group }
  if ("tombstones" in record) return { ...entry, ...withTombstones(entry, record.tombstones) }
  const group = entry.group ?? emptyClassicGroup()
  if ("offsets" in record) return { ...entry, group, ...withCommitted(entry, record.offsets) }
  const store = withPending(entry, record.producerId, record.commit.offsets)
  return store.pending.length === 0 ? entry : { ...entry, group, ...store }
}

/** A new coordinator reads its log with this. So it forgets whatever was not written (GroupCoordinatorShard.replay). */
export function replayInto<C>(groups: Map<string, GroupEntry<C>>, content: OffsetsLogContent<C>): void {
  if ("groupId" in content)
    storeGroup(groups, content.groupId, withRecord(groups.get(content.groupId) ?? unknownGroup, content))
  else
    for (const [groupId, entry] of groups)
      if (entry.pending.some(({ producerId }) => producerId === content.producerId))
        storeGroup(groups, groupId, { ...entry, ...withMarker(entry, content) })
}

/** `replayInto` for the immutable states of a search. */
export function replayRecord(groups: GroupsById, content: OffsetsLogContent): GroupsById {
  const next = new Map(Object.entries(groups))
  replayInto(next, content)
  return Object.fromEntries(next)
}

/** A classic group as its record has it: without the rebalance in flight, and with only the chosen assignor of each member. */
export function toStoredGroup(
  rules: CoordinatorRules,
  group: ClassicGroupMetadata,
  assignmentOf = (member: ClassicMember): string => member.assignment,
): ClassicGroupMetadata {
  const isKept = ({ name }: MemberProtocol): boolean => name === group.protocolName || storesAllAssignors(rules)
  const members = group.members.map((one) => ({
    ...one,
    ...newClassicMember(one, one.protocols.filter(isKept), assignmentOf(one)),
    ...storedFixNotes(rules, one),
  }))
  return { ...group, state: members.length === 0 ? "Empty" : "Stable", members, pendingMembers: [], pendingSync: [] }
}
