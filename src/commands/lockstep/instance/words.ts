import type { Move, PartitionView, Request, Round, ServerEvent } from "../recording/tape.ts"
import type { Seen } from "./difference.ts"

/** A move in a few words, such as `kill broker 2`. Requests are not named by their topics. */
export const moveText = ({ server, requests }: Move): string =>
  server ? serverText(server) : Object.values(requests).map(requestText).join("; ") || "nothing"

const serverText = ({ is, role, id }: ServerEvent): string =>
  `${is} ${role === "broker" ? role : "quorum server"} ${id}`

function requestText({ is, ...details }: Request): string {
  const named = Object.entries(details).map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  return [is, ...named].join(" ")
}

/** A partition in one line. Empty lists are left out. */
function viewText(view: PartitionView): string {
  const { leader, epoch, logs, end } = view
  const lists = (["isr", "replicas", "adding", "removing", "elr"] as const).filter((field) => view[field].length > 0)
  return [
    `leader ${leader ?? "none"} epoch ${epoch}`,
    ...lists.map((field) => `${field} [${view[field]}]`),
    ...(end === null ? [] : [`end ${end}`]),
    ...Object.entries(logs).map(([broker, records]) => `${broker}:[${records}]`),
  ].join(" ")
}

/** What one side shows, in one line. */
export const seenText = ({ answer = "NONE", partitions, controller, lockedOut }: Seen): string =>
  [
    ...(answer === "NONE" ? [] : [answer]),
    ...(partitions?.map(viewText) ?? []),
    ...(controller === undefined ? [] : [`controller ${controller}`]),
    ...(lockedOut.length === 0 ? [] : [`locked out [${lockedOut}]`]),
  ].join(" | ") || "no topic"

/** A line for each round of a timeline, with what it has changed. */
export function storyLines(story: readonly Round[], seenAfter: (round: Round) => Seen): readonly string[] {
  let before = ""
  return story.map((round) => {
    if (round.topics === undefined) return `${moveText(round)} → not seen`
    const { answer = "NONE", ...seen } = seenAfter(round)
    const now = seenText(seen)
    const news = [...(answer === "NONE" ? [] : [answer]), ...(now === before ? [] : [now])]
    before = now
    return news.length === 0 ? moveText(round) : `${moveText(round)} → ${news.join(" | ")}`
  })
}
