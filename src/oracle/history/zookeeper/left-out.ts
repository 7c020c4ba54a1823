import { formatCount } from "../../../support/text.ts"
import type { LeftOut } from "../read/history.ts"
import type { Line } from "../read/line.ts"
import { meaningOf, withoutPath } from "./errors.ts"
import type { Stat, ZooKeeperEvent } from "./events.ts"
import { isRounded, statsIn } from "./ids.ts"
import type { Rules } from "./model/state.ts"

type Lines = readonly Line<ZooKeeperEvent>[]

/** What the lines have and the checker did not use. */
export const leftOutOf = (lines: Lines, { expiry }: Rules): readonly LeftOut[] => [
  ...errorsIn(lines),
  ...(expiry === "announced" ? expiriesIn(lines) : []),
  ...eventsIn(lines),
  ...roundedIn(lines),
  ...ownersIn(lines),
  ...lastReadsIn(lines),
]

const some = (count: number, what: string, why: string): readonly LeftOut[] => (count === 0 ? [] : [{ what, why }])

/** Errors that are listed one by one. A recorder may put a time or an address into each. */
const errorsMax = 5

function errorsIn(lines: Lines): readonly LeftOut[] {
  const times = new Map<string | undefined, number>()
  for (const { event } of lines) if (event.type === "fail") times.set(event.error, (times.get(event.error) ?? 0) + 1)
  const byName = new Map<string, number>()
  for (const [error, count] of times) {
    if (error === undefined || (meaningOf(error) ?? "other") !== "other") continue
    const name = byName.size < errorsMax || byName.has(withoutPath(error)) ? withoutPath(error) : ""
    byName.set(name, (byName.get(name) ?? 0) + count)
  }
  const unnamed = times.get(undefined) ?? 0
  return [
    ...[...byName].map(([name, count]) => ({
      what: `${name === "" ? "other errors" : `the error ${name}`}, in ${formatCount(count, "response")}`,
      why:
        meaningOf(name) === undefined
          ? "Quorate does not know it, so the request may or may not have taken effect."
          : "The request changed nothing. Quorate does not check whether the error was right.",
    })),
    ...some(
      unnamed,
      `${formatCount(unnamed, "failure")} without an error`,
      "The request changed nothing. The history does not say why.",
    ),
  ]
}

function eventsIn(lines: Lines): readonly LeftOut[] {
  const first = lines.findIndex(({ event }) => event.type === "invoke" && event.watch !== undefined)
  const { length } = lines.slice(0, first === -1 ? undefined : first).filter(({ event }) => event.f === "watch")
  return some(length, `${formatCount(length, "event")} of watches`, "No earlier read says whether it sets a watch.")
}

function expiriesIn(lines: Lines): readonly LeftOut[] {
  const { length } = lines.filter(({ event }) => event.f === "expired")
  const why = "A leader that was replaced may announce an expiry that has not happened yet."
  return some(length, `when the nodes of ${formatCount(length, "expired session")} were deleted`, why)
}

function roundedIn(lines: Lines): readonly LeftOut[] {
  const { length } = lines.filter(
    ({ event }) =>
      isRounded(event.zxid) ||
      isRounded(event.session) ||
      statsIn(event).some((stat) => [stat.czxid, stat.mzxid, stat.pzxid, stat.ephemeralOwner].some(isRounded)),
  )
  return some(
    length,
    `large numbers in ${formatCount(length, "response")}`,
    "They have lost precision. Write them as strings.",
  )
}

function ownersIn(lines: Lines): readonly LeftOut[] {
  if (lines.some(({ event }) => event.session !== undefined)) return []
  const isOwned = ({ ephemeralOwner = 0 }: Stat) => Number(ephemeralOwner) !== 0
  const { length } = lines.filter(({ event }) => statsIn(event).some(isOwned))
  return some(
    length,
    `the owner of an ephemeral node, in ${formatCount(length, "response")}`,
    "No connect operation records a session id.",
  )
}

/** Reads that should have shown, after every fault, what is left. */
function lastReadsIn(lines: Lines): readonly LeftOut[] {
  const open = new Set<string | undefined>()
  for (const { event, request } of lines) if (request === undefined && event.final === true) open.add(event.path)
  for (const { event, request } of lines)
    if (request?.event.final === true && (event.type === "ok" || meaningOf(event.error ?? "") === "NoNode"))
      open.delete(request.event.path)
  const [first, ...others] = open
  const all = others.length === 0 ? first : `${first} and ${formatCount(others.length, "other node")}`
  return some(open.size, `the last read of ${all}`, "It has no response, so what was lost at the end is not detected.")
}
