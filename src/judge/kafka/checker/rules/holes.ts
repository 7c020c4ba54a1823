import { type Batch, endOf, isCommitted, isRefused } from "../facts.ts"
import { newSentAfter } from "./order.ts"
import { isPinned } from "./origins.ts"
import { firstIndex, type SortedLog } from "./sorted.ts"

/** Offsets whose records nobody has shown. */
interface Hole {
  readonly from: number
  to: number
}

function holesIn({ all }: SortedLog, end: number): Hole[] {
  const holes: Hole[] = []
  let from = 0
  for (const { offset } of all) {
    if (offset > from) holes.push({ from, to: offset })
    from = offset + 1
  }
  return end > from ? [...holes, { from, to: end }] : holes
}

const floorOf = ({ after }: Batch): number => (after?.offset ?? -1) + 1

/**
 * Without gaps, each hole has a record that was sent in time. A record that can be in one hole can be in each later one, so it
 * is enough to count.
 */
export function checkHoles(log: SortedLog, retries: boolean): void {
  const { marks, partition, blames } = log
  const floors: number[] = []
  const claimed = new Set<number>()
  for (const batch of partition.batches)
    for (const [index, entry] of batch.entries.entries()) {
      if (isRefused(batch) || (entry !== undefined && !retries)) continue
      if (retries || !isPinned(batch)) floors.push(floorOf(batch))
      else if (batch.claimed >= floorOf(batch)) claimed.add(batch.claimed + index)
    }
  floors.sort((a, b) => a - b)
  let used = 0
  for (const { from, to } of holesIn(log, (marks.at(-1)?.offset ?? -1) + 1))
    for (let offset = from; offset < to; offset += 1) {
      if (claimed.has(offset)) continue
      if ((floors[used] ?? Number.POSITIVE_INFINITY) > offset) {
        const mark = marks[firstIndex(marks, (one) => one.offset >= offset)]
        const allowed = `a log that ends before offset ${offset}, since no record was sent that can be there`
        blames.add({ promise: "logs-have-no-gaps", part: partition.name, offset, matters: [mark?.by], allowed })
        return
      }
      // One record can fill all holes.
      if (retries) return
      used += 1
    }
}

/**
 * A record that was acknowledged without an offset, and that nobody has read, lies in a hole that no reader has passed over. That
 * is before each record that was sent later, and before the end of the final read.
 */
export function checkUnplaced(log: SortedLog, unplaced: readonly Batch[], isWhole: boolean): void {
  const { partition, blames, finals } = log
  const promised = unplaced.filter((one) => one.log.marks === log.marks && one.promise && isCommitted(one.transaction))
  if (promised.length === 0 || partition.start > 0) return
  const holes = withoutSkips(log, holesIn(log, Number.POSITIVE_INFINITY))
  const sentAfter = newSentAfter(log)
  const lastAsked = finals.reduce((line, { by }) => Math.max(line, by[0]), 0)
  const furthest = finals.toSorted((a, b) => a.end - b.end).at(-1)
  const limited = promised.flatMap((batch) => {
    const later = sentAfter(endOf(batch.place))
    if (later !== undefined) return [{ batch, end: later.offset, shownBy: [later.batch.place, later.by] }]
    const isOwed = isWhole && furthest !== undefined && lastAsked > endOf(batch.place)
    return isOwed ? [{ batch, end: furthest.end, shownBy: [furthest.by] }] : []
  })
  // The record that must come first chooses first, and takes the earliest offsets.
  const filled = new Map<Hole, number>()
  for (const { batch, end, shownBy } of limited.sort((a, b) => a.end - b.end)) {
    const size = batch.values.length
    const hasRoom = (one: Hole): boolean => one.from + (filled.get(one) ?? 0) + size <= Math.min(one.to, end)
    let at = firstIndex(holes, ({ to }) => to > floorOf(batch))
    while (at < holes.length && (holes[at] as Hole).from < end && !hasRoom(holes[at] as Hole)) at += 1
    const hole = holes[at]
    if (hole !== undefined && hasRoom(hole)) filled.set(hole, (filled.get(hole) ?? 0) + size)
    else {
      const matters = [batch.place, batch.transaction?.outcome?.by, ...shownBy]
      const allowed = `${batch.values[0]} before offset ${end}`
      blames.add({
        promise: "acknowledged-records-survive",
        anomaly: "lost-write",
        part: partition.name,
        offset: end,
        matters,
        allowed,
      })
      return
    }
  }
}

/** Each skip ends at an entry, so it takes the end of a hole or all of it. */
function withoutSkips({ skips }: SortedLog, holes: readonly Hole[]): readonly Hole[] {
  const byEnd = skips.toSorted((a, b) => a.to - b.to)
  let skippedFrom = Number.POSITIVE_INFINITY
  for (const hole of holes.toReversed()) {
    while ((byEnd.at(-1)?.to ?? -1) >= hole.to) skippedFrom = Math.min(skippedFrom, byEnd.pop()?.from ?? skippedFrom)
    hole.to = Math.min(hole.to, skippedFrom)
  }
  return holes.filter(({ from, to }) => to > from)
}
