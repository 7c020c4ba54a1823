import type { Happening } from "../../../engine/index.ts"
import { those } from "../../story-parts.ts"
import { isUp } from "../liveness.ts"
import { replicaName } from "../names.ts"
import type { DataPlane, Replica } from "../state.ts"
import { followerNews, keeps, responseTo } from "./followers.ts"
import { type Copy, leaderNews } from "./leaders.ts"
import { recordNews, recordsText } from "./records.ts"

/** What became of a broker's replica of a partition. */
export function replicaNews(before: DataPlane, after: DataPlane, copy: Copy): readonly Happening[] {
  const name = replicaName(copy.broker, copy.partition)
  const was = before.replicas[name] ?? null
  const is = after.replicas[name] ?? null
  const who = `broker ${copy.broker}`
  const wasUp = isUp(before, copy.broker)
  if (was === is || !isUp(after, copy.broker)) return []
  if (is === null) return wasUp ? [{ who, does: "deletes its replica" }] : []
  const response = responseTo(before, after, copy, is.leader)
  const records = recordNews(was, is, wasUp, response)
  const cutOff = `${who} ${keeps(recordsText(was?.log.slice(is.log.length) ?? []))}`
  const others = [...followerNews(was, is, after, copy, response), ...leaderNews(was, is, after, copy)]
  const hasMoved = is.highWatermark !== (was?.highWatermark ?? 0)
  return [
    ...roleNews(was, is, records.length > 0).map((does) => ({ who, does })),
    ...records.map((does) => ({ who, does, implies: [cutOff] })),
    ...others.map((does) => ({ who, does })),
    ...those<Happening>([hasMoved, { who, does: `sets its high watermark to ${is.highWatermark}`, isMinor: true }]),
  ]
}

/** Whom a replica follows, or that it leads. A new epoch of the same leader matters if one was missed, or the log changed. */
function roleNews(was: Replica | null, is: Replica, isLogChanged: boolean): readonly string[] {
  const { leader, leaderEpoch: epoch } = is
  const isNewTopic = was !== null && was.topicId !== is.topicId
  const kept = those([isNewTopic && is.log.length > 0, `keeps ${recordsText(is.log)} under the new topic id`])
  const missed = was?.inUse && !isNewTopic && epoch > was.leaderEpoch + 1 && was.leaderEpoch >= 0
  const inEpoch = `in epoch ${epoch}${missed ? `, straight from epoch ${was.leaderEpoch}` : ""}`
  if (is.leadership !== null) {
    const lags = those([is.highWatermark < is.log.length, `has high watermark ${is.highWatermark}`])
    if (!was?.leadership) return [...kept, `becomes the leader in epoch ${epoch}`, ...lags]
    const remembers = Object.values(is.leadership.followers).some((end) => end !== null && end > 0)
    return [
      ...kept,
      ...those(
        [missed, `remains the leader ${inEpoch}`],
        [missed && remembers, "keeps the old fetch offsets of its followers"],
      ),
    ]
  }
  if (leader === null || is.fetcher === null)
    return those([was?.leadership, "stops leading"], [was?.fetcher && is.fetcher === null, "stops following"])
  const isNew = leader !== was?.leader || was.fetcher === null
  return [
    ...kept,
    ...those([isNew || missed || (isLogChanged && epoch > was.leaderEpoch), `follows broker ${leader} ${inEpoch}`]),
  ]
}

/** A checkpoint that falls makes a restarted broker forget what was committed. */
export function checkpointNews(before: DataPlane, after: DataPlane, { broker, partition }: Copy): readonly Happening[] {
  const [had = 0, has = 0] = [before, after].map(({ checkpoints }) => checkpoints[broker]?.[partition])
  const isKept = isUp(before, broker) && after.replicas[replicaName(broker, partition)]?.log.length
  return those([
    isKept && has < had,
    { who: `broker ${broker}`, does: `replaces the high watermark ${had} on its disk with ${has}` },
  ])
}
