import type { Start, Stop } from "../consumers.ts"
import { endOf, isCommitted } from "../facts.ts"
import type { Commit, Offsets } from "../groups.ts"
import type { Cluster } from "../partition.ts"
import type { Gathered } from "./gathered.ts"
import { isUnread, missing } from "./losses.ts"
import { canBeTold, settledAt } from "./offsets.ts"
import { firstIn, firstIndex, owedTo, type SortedLog } from "./sorted.ts"

/** For a line: of the commits that had certainly taken effect by then, the one that was sent last. */
function newestBefore(commits: readonly Commit[]): (line: number) => Commit | undefined {
  const settled = commits
    .filter((one) => one.isAcknowledged && isCommitted(one.transaction))
    .sort((a, b) => certainAt(a) - certainAt(b))
  const newest: Commit[] = []
  for (const commit of settled) {
    const last = newest.at(-1) ?? commit
    newest.push(commit.by[0] > last.by[0] ? commit : last)
  }
  return (line) => newest[firstIndex(settled, (one) => certainAt(one) >= line) - 1]
}

const certainAt = (commit: Commit): number =>
  Math.max(settledAt(commit), endOf(commit.transaction?.outcome?.by ?? commit.by))

/** An offset outside the log makes a consumer reset its position. */
const isInLog = ({ marks, partition }: SortedLog, offset: number, line: number): boolean =>
  offset >= partition.start &&
  (offset === 0 || marks.some((mark) => mark.offset >= offset - 1 && endOf(mark.by) < line))

/** A member begins at the offset that its group had when it got the partition, or at one that was committed since. */
export function checkMemberStarts(
  { settings }: Cluster,
  log: SortedLog,
  starts: readonly Start[],
  { commits }: Offsets,
): void {
  // Only with read_committed does every client wait for the markers of a transaction's offsets.
  const ofAll = newestBefore(commits)
  const ofPlain = newestBefore(commits.filter(({ transaction }) => transaction === undefined))
  const byOffset = commits.toSorted((a, b) => a.offset - b.offset)
  let isBlamed = false
  for (const start of starts) {
    const { offset, given, by, isolation } = start
    const newest = given && (isolation === "read_committed" ? ofAll : ofPlain)(given.formedAt)
    if (given === undefined || newest === undefined) continue
    const mayApply = (one: Commit): boolean =>
      canBeTold(one, start) && (!one.isAcknowledged || settings.retries || certainAt(one) >= newest.by[0])
    const owed = owedTo(log, isolation)
    const before = owed[firstIndex(owed, (one) => one.offset >= offset) - 1]
    const limits = [before?.offset ?? -1, offset] as const
    const fitting = byOffset.slice(...limits.map((limit) => firstIndex(byOffset, (one) => one.offset > limit)))
    const goesOn = given.kept !== undefined && given.kept > limits[0] && given.kept <= offset
    const possible = isBlamed || goesOn || fitting.some(mayApply) ? [] : byOffset.filter(mayApply)
    const lowest = possible[0]
    const highest = possible.at(-1)
    if ([lowest, highest].some((one) => one !== undefined && !isInLog(log, one.offset, given.by[0]))) continue
    start.isJudged = true
    if (lowest === undefined) continue
    isBlamed = true
    const matters = [newest.by, given.by, by]
    const allowed = `records from offset ${newest.offset} on, which its group has committed`
    const skipped = firstIn(owed, newest.offset, offset)
    log.blames.add(
      skipped === undefined
        ? { property: "polls-go-forward", part: log.partition.name, offset, matters, allowed }
        : { ...missing(log, skipped, "poll-skip", matters), property: "polls-skip-nothing", allowed },
    )
  }
}

/** Each group gets to the end of a log by itself, and so does each consumer without a group. Another reader does not help it. */
export function checkStop(
  { cluster: { settings, notes }, consumers }: Gathered,
  log: SortedLog,
  stop: Stop,
  offsets: readonly Offsets[],
): void {
  const { position, given, group, by, isSure } = stop
  const commits = offsets.filter((one) => group === undefined || one.group === group).flatMap((one) => one.commits)
  const committed = commits.reduce((most, { offset }) => Math.max(most, offset), 0)
  const hasOffset =
    given?.group !== undefined &&
    newestBefore(commits)(given.by[0]) !== undefined &&
    isInLog(log, committed, given.by[0])
  // Without a position, it may begin at a commit that the history does not show, unless its group is known.
  const isStartKnown =
    given?.group !== undefined && !settings.otherProducers && (hasOffset || settings.reset === "earliest")
  const from = Math.max(position?.next ?? committed, consumers.progressOf(stop), log.partition.start)
  const entry = firstIn(log.visible, from)
  if (
    entry === undefined ||
    endOf(entry.by) > by[0] ||
    endOf(entry.batch?.transaction?.outcome?.by ?? entry.by) > by[0]
  )
    return
  if (!isSure || (position === undefined && !isStartKnown)) notes.count("slowConsumers")
  // If nobody has read it, `checkUnseen` calls it lost.
  else if (!isUnread(entry) || position === undefined)
    log.blames.add({
      ...missing(log, entry, undefined, [position?.by ?? given?.by, by]),
      property: "consumers-reach-the-end",
      isAtEnd: true,
    })
}
