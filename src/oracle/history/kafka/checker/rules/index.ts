import { groupBy } from "../../../../../support/collections.ts"
import type { Partition } from "../partition.ts"
import { placeCommitted, placeNeighbours } from "./batches.ts"
import { checkCycles } from "./cycles.ts"
import { checkDeleted } from "./deletions.ts"
import type { Gathered } from "./gathered.ts"
import { checkHoles, checkUnplaced } from "./holes.ts"
import { checkFencing, checkVisible } from "./isolation.ts"
import { checkFinalReads, checkSkips } from "./losses.ts"
import { checkMemberStarts, checkStop } from "./members.ts"
import { checkFinalOffsets, checkTold } from "./offsets.ts"
import { checkEpochs, checkOrder } from "./order.ts"
import { findOrigins } from "./origins.ts"
import { checkStarts, checkUnseen, latestStart } from "./polls.ts"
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
    placeNeighbours(cluster, partition)
  }
  if (transactions.all.length > 0)
    for (const partition of partitions)
      for (const entries of [partition.strays, partition.log.entries])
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
  noteUncovered(gathered, logs, mayVanish)
}

/** The rules about the log of one partition. */
function checkPartition(
  { cluster: { settings, blames }, isWhole, checkTime }: Gathered,
  partition: Partition,
  mayVanish: boolean,
): SortedLog {
  const { otherProducers, uncleanElection, retries } = settings
  const hasTransactions = partition.batches.some((one) => one.transaction !== undefined)
  const hasGaps = settings.gaps || mayVanish || hasTransactions
  const log = sortedLog(partition, blames, hasTransactions || (hasGaps && partition.hasUncommittedReads))
  if (!hasGaps && partition.gap !== undefined) blames.add(partition.gap)
  checkTime()
  checkOrder(log)
  checkEpochs(log)
  checkTime()
  checkSequences(log, !otherProducers)
  if (!hasGaps && !otherProducers) checkHoles(log)
  if (mayVanish) return log
  checkTime()
  checkSkips(log)
  checkUnplaced(log, isWhole)
  if (isWhole) checkFinalReads(log, !hasGaps)
  if (partition.isDoubtful && !uncleanElection)
    checkDeleted(blames, partition, !hasGaps && !otherProducers && !retries, isWhole && !hasTransactions)
  return log
}

/** The rules about what consumers and their groups make of each log. */
function checkConsumers(gathered: Gathered, logs: readonly SortedLog[]): void {
  const { cluster, consumers, offsets, isWhole } = gathered
  const stops = groupBy(isWhole ? consumers.stops() : [], ({ partition }) => partition)
  const isFromStart = cluster.settings.reset === "earliest"
  const starts = groupBy(consumers.starts, ({ partition }) => partition)
  const offsetsOf = groupBy(offsets, ({ partition }) => partition)
  const outputs = outputsIn(cluster)
  const lastPolls = groupBy(
    consumers.lastPolls().flatMap((poll) => poll.positions.map(([name, next]) => ({ poll, name, next }))),
    ({ name }) => name,
  )
  for (const log of logs) {
    const { partition } = log
    if (partition.isDoubtful) continue
    const ofGroups = offsetsOf.get(partition) ?? []
    const unknownStart = isFromStart ? latestStart(partition, ofGroups) : Number.POSITIVE_INFINITY
    const polls = (lastPolls.get(partition.name) ?? []).map(({ poll, next }) => ({ poll, from: next ?? unknownStart }))
    const members = groupBy(
      cluster.settings.otherProducers || cluster.settings.uncleanElection ? [] : (starts.get(partition) ?? []),
      ({ given }) => given?.group,
    )
    for (const one of ofGroups)
      if (members.has(one.group)) checkMemberStarts(cluster, log, members.get(one.group) ?? [], one)
    for (const stop of stops.get(partition.name) ?? []) checkStop(gathered, log, stop, ofGroups)
    if (isFromStart && !cluster.settings.otherProducers)
      checkStarts(log, starts.get(partition) ?? [], ofGroups, isWhole)
    // A poll whose records nobody knows may have shown anything.
    if (isWhole && polls.length > 0 && Number.isFinite(partition.jumpedTo)) checkUnseen(log, polls)
    if (outputs.has(partition.name)) checkProcessing(cluster, log, outputs.get(partition.name) ?? [], ofGroups)
  }
}
