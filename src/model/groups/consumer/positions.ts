/**
 * A consumer's positions: fetching the committed offsets, committing, and dropping positions along with their
 * partitions. `it` is one consumer and `own` is its state, in which `uncommitted` lists the partitions whose position
 * still has to be committed.
 *
 * The `note` functions write to `history`, for the properties. Offsets that a consumer could not commit are recorded as
 * unsaved, because the next owner may then process those records again.
 */
import type { PartitionName } from "../../broker/ids.ts"
import { noteDropped } from "../causes.ts"
import type { GroupOffsetCommit, GroupResponse, OffsetFetch } from "../coordinator/requests.ts"
import { noteAcknowledged, noteStart, noteUnsaved, uncommittedOf } from "../history.ts"
import { type GroupConsumer, type GroupSetup, union, without } from "../state.ts"
import { commitsWhileSyncing, keepsPositions, resetsAfterFailure } from "./positions.variants.ts"
import { awaits, type ConsumerProcess, type ConsumerView, identityOf, prependTasks, send } from "./process.ts"

export function dropPositions({ own }: ConsumerProcess, partitions: readonly PartitionName[]): void {
  own.positions = Object.fromEntries(Object.entries(own.positions).filter(([one]) => !partitions.includes(one)))
  own.uncommitted = without(own.uncommitted, partitions)
}

export function releasePartitions(it: ConsumerProcess, partitions: readonly PartitionName[]): void {
  it.own.owned = without(it.own.owned, partitions)
  if (!keepsPositions(it)) dropPositions(it, partitions)
}

/** Others may own its partitions already, so it does not commit them. */
export function loseAll(it: ConsumerProcess): void {
  const partitions = it.own.owned
  if (partitions.length === 0) return
  noteDropped(it, `loses ${partitions.join(", ")}`)
  noteUnsaved(it.draft, uncommittedOf(it.own))
  prependTasks(it, { does: "lost", partitions })
}

/** A classic client rejects a commit between its JoinGroup and the response to its SyncGroup (sendOffsetCommitRequest). */
export const mayCommit = (it: ConsumerView): boolean => it.own.phase === "stable" || commitsWhileSyncing(it)

/** Returns whether a request left. Java commits every position; the others only those that a record has moved. */
export function sendCommit(it: ConsumerProcess, partitions: readonly PartitionName[]): boolean {
  const { own, settings } = it
  const offsets = Object.entries(own.positions).filter(
    ([one]) => partitions.includes(one) && (settings.client === "java" || own.uncommitted.includes(one)),
  )
  if (offsets.length === 0) return false
  if (mayCommit(it))
    send(it, { kind: "OffsetCommit", ...identityOf(it), generation: own.epoch, offsets: Object.fromEntries(offsets) })
  else noteUnsaved(it.draft, Object.fromEntries(offsets))
  return mayCommit(it)
}

/** Ends the thread's wait once its last commit has a response. After NOT_COORDINATOR a waiting thread commits again. */
export function handleCommitResponse(
  it: ConsumerProcess,
  { offsets }: GroupOffsetCommit,
  { error }: GroupResponse,
): void {
  const { own, draft } = it
  if (own.tasks[0]?.does === "awaitCommit" && !awaits(it, "OffsetCommit")) {
    own.tasks = own.tasks.slice(1)
    if (error === "NOT_COORDINATOR") prependTasks(it, { does: "commit", partitions: own.owned })
  }
  if (error === "NONE") {
    own.uncommitted = own.uncommitted.filter((one) => offsets[one] !== own.positions[one])
    noteAcknowledged(draft, it.name, offsets)
    noteSaved(it, offsets)
  } else if (error !== "NOT_COORDINATOR") {
    noteUnsaved(draft, offsets)
    if (error !== "REBALANCE_IN_PROGRESS") noteDropped(it, `gets ${error} for a commit`)
  }
  if (!awaits(it, "OffsetCommit")) delete draft.history.overtaken[it.name]
}

/**
 * For the properties: a commit ends the exemption of unsaved records, unless a consumer still holds or awaits an older
 * position. `unsavedOffsets` has the highest position of each partition that could not be committed, below which
 * records may be processed twice. A commit does not count if it was `overtaken`: a lower offset replaced it while its
 * response was in flight.
 */
function noteSaved({ draft, name, own, connection }: ConsumerProcess, offsets: GroupOffsetCommit["offsets"]): void {
  const { unsavedOffsets, overtaken } = draft.history
  for (const [partition, unsaved] of Object.entries(unsavedOffsets)) {
    if ((offsets[partition] ?? 0) < unsaved || overtaken[name]?.[partition] !== undefined) continue
    const isOlder = (offset: number | undefined): boolean => offset !== undefined && offset < unsaved
    const isHeld = Object.values({ ...draft.consumers, [name]: own }).some(
      ({ positions, tasks }) =>
        isOlder(positions[partition]) ||
        tasks.some((task) => "offset" in task && task.partition === partition && isOlder(task.offset)),
    )
    const isInFlight = Object.values({ ...draft.connections, [name]: connection }).some(({ calls }) =>
      calls.some(({ request }) =>
        request.kind === "OffsetFetch"
          ? request.partitions.includes(partition)
          : request.kind === "OffsetCommit" && isOlder(request.offsets[partition]),
      ),
    )
    if (!isHeld && !isInFlight) delete unsavedOffsets[partition]
  }
}

export const withoutPosition = ({ owned, positions }: GroupConsumer): PartitionName[] =>
  owned.filter((one) => !(one in positions))

/** Asks for the offsets of all partitions without a position. */
export const buildOffsetFetch = ({ requireStable }: GroupSetup, { own, settings }: ConsumerView): OffsetFetch => ({
  kind: "OffsetFetch",
  member: settings.protocol === "consumer" ? { memberId: own.memberId, epoch: own.epoch } : null,
  partitions: withoutPosition(own),
  ...(requireStable && { requireStable }),
})

/**
 * A partition starts at its committed offset. auto.offset.reset applies only if there is none (updateFetchPositions).
 * Java commits every position, so with auto-commit a position from a reset counts as uncommitted. A failed response has
 * no `offsets`, and `noteStart` then gets undefined in place of the committed offset.
 */
export function handleOffsetFetchResponse(
  it: ConsumerProcess,
  { partitions }: OffsetFetch,
  { error, offsets, unstable = [] }: GroupResponse,
): void {
  const { own, settings, draft } = it
  if ((error !== "NONE" || unstable.length > 0) && !resetsAfterFailure(it)) return
  for (const partition of withoutPosition(own).filter((one) => partitions.includes(one))) {
    const committed = offsets?.[partition] ?? -1
    const reset = settings.offsetReset === "earliest" ? 0 : (draft.ends[partition] ?? 0)
    const position = committed < 0 ? reset : committed
    own.positions = { ...own.positions, [partition]: position }
    if (committed < 0 && settings.client === "java" && settings.autoCommit)
      own.uncommitted = union(own.uncommitted, [partition])
    noteStart(draft, { consumer: it.name, partition, position }, offsets && committed)
  }
}
