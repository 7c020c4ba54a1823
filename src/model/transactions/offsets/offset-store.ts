import type { PartitionName } from "../../broker/ids.ts"
import type { TxnMarker } from "../entries.ts"

/** No rule looks into a commit `C`. A search uses the bare offset, and a server adds the leader epoch and the metadata. */
export type CommitsByPartition<C> = Readonly<Record<PartitionName, C>>

interface PendingOffset<C> {
  readonly producerId: number
  readonly partition: PartitionName
  /** Null once a later record of the log has taken effect. The partition is still unstable until the marker. */
  readonly commit: C | null
}

/** The offsets of one group (OffsetMetadataManager). */
export interface OffsetStore<C> {
  readonly offsets: CommitsByPartition<C>
  /** The offsets of open transactions, in log order. */
  readonly pending: readonly PendingOffset<C>[]
}

export const noOffsets: OffsetStore<never> = { offsets: {}, pending: [] }

/** The last record in the log wins, whatever its offset. So it also wins over the pending ones before it. */
export const withCommitted = <C>(
  { offsets, pending }: OffsetStore<C>,
  commits: CommitsByPartition<C>,
): OffsetStore<C> => ({
  offsets: { ...offsets, ...commits },
  pending: pending.map((one) => (one.partition in commits ? { ...one, commit: null } : one)),
})

/** The offsets of a transaction wait for its marker. */
export function withPending<C>(
  { offsets, pending }: OffsetStore<C>,
  producerId: number,
  commits: CommitsByPartition<C>,
): OffsetStore<C> {
  const kept = pending.filter((one) => one.producerId !== producerId || !(one.partition in commits))
  const added = Object.keys(commits)
    .sort()
    .map((partition) => ({ producerId, partition, commit: commits[partition] as C }))
  return { offsets, pending: [...kept, ...added] }
}

/** A committed transaction's offsets take effect at the places of their records (replayEndTransactionMarker). */
export function withMarker<C>(
  store: OffsetStore<C>,
  { producerId, result }: Pick<TxnMarker, "producerId" | "result">,
): OffsetStore<C> {
  // The pending offsets are visited from the newest. A committed one also supersedes the older pending offsets of other
  // producers for its partition.
  const later: Record<PartitionName, C> = {}
  const pending: PendingOffset<C>[] = []
  for (const one of [...store.pending].reverse())
    if (one.producerId !== producerId) pending.push(one.partition in later ? { ...one, commit: null } : one)
    else if (result === "commit" && one.commit !== null) later[one.partition] = one.commit
  return { offsets: { ...store.offsets, ...later }, pending: pending.reverse() }
}

/** A tombstone also deletes pending offsets, so that no marker brings them back. */
export function withTombstones<C>(
  { offsets, pending }: OffsetStore<C>,
  partitions: readonly PartitionName[],
): OffsetStore<C> {
  const deleted = new Set(partitions)
  return {
    offsets: Object.fromEntries(Object.entries(offsets).filter(([partition]) => !deleted.has(partition))),
    pending: pending.filter(({ partition }) => !deleted.has(partition)),
  }
}

/** The partitions whose offsets an open transaction may still change. */
export const unstableIn = ({ pending }: OffsetStore<unknown>): ReadonlySet<PartitionName> =>
  new Set(pending.map(({ partition }) => partition))

/** The partitions with a committed or a pending offset. */
export const storedIn = (store: OffsetStore<unknown>): readonly PartitionName[] =>
  [...new Set([...Object.keys(store.offsets), ...unstableIn(store)])].sort()
