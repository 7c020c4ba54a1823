import { linkName } from "../../network/state.ts"
import { those } from "../../story-parts.ts"
import { brokerProcess, replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Replica } from "../state.ts"
import type { Copy } from "./leaders.ts"
import { resultText } from "./messages.ts"
import { recordsText, recordText } from "./records.ts"

/** What the response says that a follower has just received from its leader. */
export function responseTo(
  before: DataPlane,
  after: DataPlane,
  { broker, partition }: Copy,
  leader: BrokerId | null,
): string {
  const link = linkName(brokerProcess(leader ?? 0), brokerProcess(broker))
  const [had = [], has = []] = [before, after].map(({ fetchChannels }) =>
    fetchChannels[link]?.filter((one) => one.partition === partition && "result" in one),
  )
  const [first] = had
  return first && "result" in first && has.length < had.length ? resultText(first.result) : ""
}

/** Where a follower diverges from its leader, and why it stops fetching. `response` is what the leader has just said. */
export function followerNews(
  was: Replica | null,
  is: Replica,
  state: DataPlane,
  { partition }: Copy,
  response: string,
): readonly string[] {
  const source = is.fetcher === null ? null : state.replicas[replicaName(is.leader ?? 0, partition)]
  return source ? [...divergenceNews(was, is, source, response), ...fetcherNews(was, is, source)] : []
}

export const keeps = (records: string): string => `has ${records}, which its leader lacks`

function divergenceNews(was: Replica | null, is: Replica, source: Replica, response: string): readonly string[] {
  const foreign = (from: number, to: number): string =>
    recordsText(
      is.log.filter(
        (entry, at) => at >= Math.max(from, source.logStart) && at < to && entry?.value !== source.log[at]?.value,
      ),
    )
  const all = foreign(0, is.log.length)
  const passed = foreign(was?.highWatermark ?? 0, is.highWatermark)
  if (is.leaderEpoch !== was?.leaderEpoch || !was.inUse) return those([all, keeps(all)])
  const hasTruncated = was.fetcher?.state === "truncating" && is.fetcher?.state === "fetching"
  return those(
    [all && hasTruncated, `keeps ${all}, as its leader says: ${response}`],
    [passed, `raises its high watermark past ${passed}, which its leader lacks`],
  )
}

function fetcherNews(was: Replica | null, is: Replica, source: Replica): readonly string[] {
  const state = is.fetcher?.state === was?.fetcher?.state ? undefined : is.fetcher?.state
  return those(
    [state === "fenced", "stops fetching, because its epoch is too old"],
    [state === "failed", `stops fetching, because ${failure(is, source)}`],
    [state === "diverged", "learns that its log diverges, and has yet to truncate it"],
  )
}

function failure({ log, highWatermark }: Replica, source: Replica): string {
  if (source.logStart > highWatermark)
    return `its leader's log starts at offset ${source.logStart}, above the high watermark ${highWatermark}`
  const next = source.log[log.length]
  return next?.producer ? `it does not expect the sequence number of ${recordText(next)}` : "its fetcher has failed"
}
