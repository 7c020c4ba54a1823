/**
 * Text for the timeline of a counterexample: when a follower has records that its leader lacks, and why it stops
 * fetching. `was` and `is` are the follower's replica before and after a step, and `source` is the leader's replica.
 * `selectWhere` keeps the texts whose condition holds.
 */
import { linkName } from "../../network/state.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { noBroker } from "../ids.ts"
import { brokerProcess, replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Replica } from "../state.ts"
import type { ReplicaContext } from "./leaders.ts"
import { formatResult } from "./messages.ts"
import { formatRecord, formatRecords } from "./records.ts"

/** What the response says that a follower has just received from its leader. */
export function describeLeaderResponse(
  before: DataPlane,
  after: DataPlane,
  { broker, partition }: ReplicaContext,
  leader: BrokerId | null,
): string {
  const link = linkName(brokerProcess(leader ?? noBroker), brokerProcess(broker))
  const [had = [], has = []] = [before, after].map(({ fetchChannels }) =>
    fetchChannels[link]?.filter((one) => one.partition === partition && "result" in one),
  )
  const [first] = had
  return first && "result" in first && has.length < had.length ? formatResult(first.result) : ""
}

/** Where a follower diverges from its leader, and why it stops fetching. `response` is what the leader has just said. */
export function describeFollower(
  was: Replica | null,
  is: Replica,
  state: DataPlane,
  { partition }: ReplicaContext,
  response: string,
): readonly string[] {
  const source = is.fetcher === null || is.leader === null ? null : state.replicas[replicaName(is.leader, partition)]
  return source ? [...describeDivergence(was, is, source, response), ...describeFetcher(was, is, source)] : []
}

export const describeDivergentRecords = (records: string): string => `has ${records}, which its leader lacks`

/**
 * A new follower is described with all records that its leader lacks. Later, the text has only two surprises: that it
 * keeps them after its truncation, and that its high watermark passes them.
 */
function describeDivergence(was: Replica | null, is: Replica, source: Replica, response: string): readonly string[] {
  const foreign = (from: number, to: number): string =>
    formatRecords(
      is.log.filter(
        (entry, at) => at >= Math.max(from, source.logStart) && at < to && entry?.value !== source.log[at]?.value,
      ),
    )
  const all = foreign(0, is.log.length)
  const passed = foreign(was?.highWatermark ?? 0, is.highWatermark)
  if (is.leaderEpoch !== was?.leaderEpoch || !was.inUse) return selectWhere([all, describeDivergentRecords(all)])
  const hasTruncated = was.fetcher?.state === "truncating" && is.fetcher?.state === "fetching"
  return selectWhere(
    [all && hasTruncated, `keeps ${all}, as its leader says: ${response}`],
    [passed, `raises its high watermark past ${passed}, which its leader lacks`],
  )
}

function describeFetcher(was: Replica | null, is: Replica, source: Replica): readonly string[] {
  const state = is.fetcher?.state === was?.fetcher?.state ? undefined : is.fetcher?.state
  return selectWhere(
    [state === "fenced", "stops fetching, because its epoch is too old"],
    [state === "failed", `stops fetching, because ${explainFetcherFailure(is, source)}`],
    [state === "diverged", "learns that its log diverges, and has yet to truncate it"],
  )
}

function explainFetcherFailure({ log, highWatermark }: Replica, source: Replica): string {
  if (source.logStart > highWatermark)
    return `its leader's log starts at offset ${source.logStart}, above the high watermark ${highWatermark}`
  const next = source.log[log.length]
  return next?.producer ? `it does not expect the sequence number of ${formatRecord(next)}` : "its fetcher has failed"
}
