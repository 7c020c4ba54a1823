// Formats moves, partitions and timelines as single lines, for reports of differences between Kafka and the model.

import type {
  LockstepMove,
  PartitionView,
  RecordedRound,
  ServerEvent,
  TopicRequest,
} from "../../../src/driver/instance/recording.ts"
import type { TopicObservation } from "./difference.ts"

/** A move in a few words, such as `kill broker 2`. Requests are not named by their topics. */
export const describeMove = ({ server, requests }: LockstepMove): string =>
  server ? describeServer(server) : Object.values(requests).map(describeRequest).join("; ") || "nothing"

const cutSides = { quorum: "the quorum", brokers: "the other brokers", all: "all other servers" } as const

const describeServer = ({ is, role, id, from }: ServerEvent): string =>
  `${is} ${role === "broker" ? role : "quorum server"} ${id}${from ? ` from ${cutSides[from]}` : ""}`

function describeRequest({ is, ...details }: TopicRequest): string {
  const named = Object.entries(details).map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  return [is, ...named].join(" ")
}

/** A partition in one line. Empty lists are left out. */
function describeView(view: PartitionView): string {
  const { leader, epoch, logs, end } = view
  const lists = (["isr", "replicas", "adding", "removing", "elr"] as const).filter((field) => view[field].length > 0)
  return [
    `leader ${leader ?? "none"} epoch ${epoch}`,
    ...lists.map((field) => `${field} [${view[field]}]`),
    ...(end === null ? [] : [`end ${end}`]),
    ...Object.entries(view.staleLeaders ?? {}).map(([broker, own]) => `stale leader ${broker} end ${own}`),
    ...Object.entries(logs).map(([broker, records]) => `${broker}:[${records}]`),
  ].join(" ")
}

/** What one side shows, in one line. */
export const formatObservation = ({ answer = "NONE", partitions, controller, lockedOut }: TopicObservation): string =>
  [
    ...(answer === "NONE" ? [] : [answer]),
    ...(partitions?.map(describeView) ?? []),
    ...(controller === undefined ? [] : [`controller ${controller}`]),
    ...(lockedOut.length === 0 ? [] : [`locked out [${lockedOut}]`]),
  ].join(" | ") || "no topic"

/** A line for each round of a timeline, with what it has changed. */
export function formatTimeline(
  timeline: readonly RecordedRound[],
  seenAfter: (round: RecordedRound) => TopicObservation,
): readonly string[] {
  let before = ""
  return timeline.map((round) => {
    if (round.topics === undefined) return `${describeMove(round)} → not seen`
    const { answer = "NONE", ...seen } = seenAfter(round)
    const now = formatObservation(seen)
    const news = [...(answer === "NONE" ? [] : [answer]), ...(now === before ? [] : [now])]
    before = now
    return news.length === 0 ? describeMove(round) : `${describeMove(round)} → ${news.join(" | ")}`
  })
}
