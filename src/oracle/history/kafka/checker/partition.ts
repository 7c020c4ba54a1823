import { cached } from "../../../../support/collections.ts"
import type { Place } from "../../checker.ts"
import type { KafkaSettings } from "../settings.ts"
import type { Blame, Blames } from "./blames.ts"
import type { Batch, Entry, Log, Mark } from "./facts.ts"
import type { Notes } from "./notes.ts"

/** What all parts of the checker share. */
export interface Cluster {
  readonly settings: KafkaSettings
  readonly blames: Blames
  readonly notes: Notes
  readonly partitions: Map<string, Partition>
  /** By topic: the requests to delete it that were not refused. */
  readonly deletions: Map<string, Place[]>
}

/** What the history says of one partition. */
export interface Partition {
  readonly name: string
  readonly batches: Batch[]
  /** How many records were sent, and how many of them were refused or acknowledged at an offset. */
  sent: number
  refused: number
  placed: number
  readonly log: Log
  readonly deletions: readonly Place[]
  /** Whether a response came after a request to delete the topic, and the final reads among those answers. */
  isDoubtful: boolean
  readonly lateFinals: { readonly from: number; readonly by: Place; readonly entries: readonly Entry[] }[]
  /** Records that were read and are in no log: they need not stay, or contradict it. */
  readonly strays: Map<string, Entry>
  /** The first response that is impossible if each offset has a record. */
  gap: Blame | undefined
  /** How many reads with records do not name their isolation level. */
  withoutIsolation: number
  hasUncommittedReads: boolean
  /** Records below this offset may have been deleted on request. */
  start: number
  /** Consumers may have been sent past the records below this offset, by a seek or by a poll that was lost. */
  jumpedTo: number
  /** The highest offset that a poll has shown. */
  polledTo: Mark | undefined
}

export function partitionOf(cluster: Cluster, name: string): Partition {
  const known = cluster.partitions.get(name)
  if (known !== undefined) return known
  const partition: Partition = {
    name,
    batches: [],
    sent: 0,
    refused: 0,
    placed: 0,
    log: { entries: new Map(), marks: [], skips: [], finals: [] },
    deletions: deletionsOf(cluster, name.replace(/-\d+$/, "")),
    isDoubtful: false,
    lateFinals: [],
    strays: new Map(),
    gap: undefined,
    withoutIsolation: 0,
    hasUncommittedReads: false,
    start: 0,
    jumpedTo: 0,
    polledTo: undefined,
  }
  cluster.partitions.set(name, partition)
  return partition
}

export function deletionsOf({ deletions }: Cluster, topic: string): Place[] {
  return cached(deletions, topic, () => [])
}

export function deletionIsAnswered(cluster: Cluster, topic: string, by: Place, isRefused: boolean): void {
  const deletions = deletionsOf(cluster, topic)
  const at = deletions.findLastIndex(([number]) => number === by[0])
  deletions.splice(at, 1, ...(isRefused ? [] : [by]))
}

/** The log in which what a response shows must stay. There is none with unclean elections, or if the topic may have been deleted. */
export function firmLog({ settings }: Cluster, partition: Partition): Log | undefined {
  partition.isDoubtful ||= partition.deletions.length > 0
  return settings.uncleanElection || partition.isDoubtful ? undefined : partition.log
}

export const newEntry = (offset: number, value: string, by: Place): Entry => ({
  offset,
  value,
  by,
  batch: undefined,
  index: 0,
  read: undefined,
  committedRead: undefined,
  epoch: undefined,
})

/** The entry of a record that stays. The offset must be free or have this value. */
export function entryAt({ entries, marks }: Log, offset: number, value: string, by: Place): Entry {
  const known = entries.get(offset)
  if (known !== undefined) return known
  const entry = newEntry(offset, value, by)
  entries.set(offset, entry)
  if (offset > (marks.at(-1)?.offset ?? -1)) marks.push(entry)
  return entry
}

/** The property that keeps a record in its log. */
export const keptBy = ({ batch }: Entry): "acknowledged-records-survive" | "consumers-read-what-stays" =>
  batch?.durability === undefined ? "consumers-read-what-stays" : "acknowledged-records-survive"

/** Another record is shown at the offset of an entry. */
export const replaced = ({ name }: Partition, entry: Entry, by: Place, allowed?: string): Blame => ({
  property: keptBy(entry),
  anomaly: "inconsistent-offsets",
  part: name,
  offset: entry.offset,
  matters: [entry.by, by],
  allowed,
})

/** No log is longer than the number of records that were sent, also if its end may be lost. */
export function checkLength({ settings }: Cluster, partition: Partition, length: number, by: Place): void {
  if (
    length > partition.sent - partition.refused &&
    !settings.otherProducers &&
    !(settings.retries && partition.sent > 0)
  )
    partition.gap ??= { property: "logs-have-no-gaps", part: partition.name, offset: length - 1, matters: [by] }
}
