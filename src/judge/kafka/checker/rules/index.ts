import { groupedBy } from "../../../../collections.ts"
import { lineOf } from "../blames.ts"
import type { Cluster, Partition } from "../partition.ts"
import { placeCommitted, placeNeighbours } from "./batches.ts"
import { checkCycles } from "./cycles.ts"
import type { Gathered } from "./gathered.ts"
import { checkHoles, checkUnplaced } from "./holes.ts"
import { checkFencing, checkVisible } from "./isolation.ts"
import { checkFinalReads, checkSkips } from "./losses.ts"
import { checkFinalOffsets, checkTold } from "./offsets.ts"
import { checkEpochs, checkOrder } from "./order.ts"
import { findOrigins } from "./origins.ts"
import { checkStarts, checkUnseen } from "./polls.ts"
import { checkProcessing, outputsIn } from "./processing.ts"
import { checkSequences } from "./sequences.ts"
import { type SortedLog, sortedLog } from "./sorted.ts"
import { noteUncovered } from "./uncovered.ts"

/** Runs every rule. The outcomes of transactions come first, since they join the partitions. */
export function checkAll(gathered: Gathered): void {
  const { cluster, transactions, offsets, checkTime } = gathered
  const { settings, blames } = cluster
  const partitions = [...cluster.partitions.values()]
  for (const partition of partitions) {
    checkTime()
    findOrigins(cluster, partition)
    checkTime()
    placeNeighbours(partition)
  }
  if (transactions.all.length > 0)
    for (const partition of partitions)
      for (const entries of [partition.strays, ...logsOf(partition).map((log) => log.entries)])
        checkVisible(cluster, partition, entries.values())
  for (const one of offsets) checkTold(cluster, one)
  for (const partition of partitions) placeCommitted(cluster, partition)
  checkFencing(blames, transactions.all)
  checkTime()
  checkCycles(blames, transactions.all)
  for (const one of offsets) checkFinalOffsets(cluster, one)

  const mayVanish =
    transactions.withoutBegin() > 0 || (settings.compaction ?? (settings.gaps && transactions.all.length === 0))
  const logs = partitions.map((one) => checkPartition(gathered, one, mayVanish))
  if (!mayVanish) checkConsumers(gathered, logs)
  for (const partition of partitions) excuseByDeletions(cluster, partition)
  noteUncovered(gathered, logs, mayVanish)
}

const logsOf = ({ deleted, log }: Partition) => [...deleted.map((one) => one.log), log]

/** The rules about the logs of a partition. Returns its last log. */
function checkPartition(
  { cluster: { settings, blames }, isWhole, checkTime }: Gathered,
  partition: Partition,
  mayVanish: boolean,
): SortedLog {
  const { otherProducers } = settings
  const hasGaps = settings.gaps || mayVanish || partition.batches.some((one) => one.transaction !== undefined)
  if (!hasGaps && partition.gap !== undefined) blames.add(partition.gap)
  const logs = logsOf(partition).map((log) => sortedLog(partition, log, hasGaps))
  for (const [index, log] of logs.entries()) {
    checkTime()
    checkOrder(log)
    checkEpochs(log)
    checkTime()
    // What came before a deletion was noticed may belong to the next log, and is missing there.
    if (index === 0) checkSequences(log, !otherProducers)
    if (index === 0 && !hasGaps && !otherProducers) checkHoles(log)
    if (mayVanish) continue
    checkTime()
    checkSkips(log)
    checkUnplaced(log, isWhole)
    if (isWhole) checkFinalReads(log, !hasGaps)
  }
  return logs.at(-1) as SortedLog
}

/** The rules about what consumers and their groups make of each log. */
function checkConsumers({ cluster, consumers, offsets, isWhole }: Gathered, logs: readonly SortedLog[]): void {
  const isFromStart = cluster.settings.reset === "earliest"
  const starts = groupedBy(consumers.starts, ({ partition }) => partition)
  const offsetsOf = groupedBy(offsets, ({ partition }) => partition)
  const outputs = outputsIn(cluster)
  const lastPolls = groupedBy(
    consumers.lastPolls().flatMap((poll) => poll.positions.map(([name, next]) => ({ poll, name, next }))),
    ({ name }) => name,
  )
  for (const log of logs) {
    const { partition } = log
    if (partition.deleted.length > 0) continue
    const ofGroups = offsetsOf.get(partition) ?? []
    const unknownStart = isFromStart ? partition.jumpedTo : Number.POSITIVE_INFINITY
    const polls = (lastPolls.get(partition.name) ?? []).map(({ poll, next }) => ({ poll, from: next ?? unknownStart }))
    if (isFromStart && !cluster.settings.otherProducers)
      checkStarts(log, starts.get(partition) ?? [], ofGroups, isWhole)
    if (isWhole && polls.length > 0) checkUnseen(log, polls)
    if (outputs.has(partition.name)) checkProcessing(cluster, log, outputs.get(partition.name) ?? [], ofGroups)
  }
}

/** Each log is judged up to the request that may have deleted it. A log that has ended needs such a request. */
function excuseByDeletions({ blames }: Cluster, partition: Partition): void {
  for (const [index, log] of logsOf(partition).entries()) {
    const deletedFrom = partition.deletions[index]?.[0] ?? Number.POSITIVE_INFINITY
    const ending = partition.deleted[index]?.blame
    for (const blame of ending === undefined ? log.blames.all() : [...log.blames.all(), ending])
      if (lineOf(blame) < deletedFrom) blames.add(blame)
  }
}
