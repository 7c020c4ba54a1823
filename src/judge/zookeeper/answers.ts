import type { ZooKeeperEvent } from "./events.ts"
import type { Answer, Shown, TreeError } from "./model/operations.ts"

const treeErrors: readonly TreeError[] = ["NoNode", "NodeExists", "BadVersion", "NotEmpty", "NoChildrenForEphemerals"]

/**
 * Errors that a client library reports by itself. The write may have been done. A session that expires takes all open
 * requests with it.
 */
const unanswered = ["connectionloss", "operationtimeout", "requesttimeout", "sessionexpired", "sessionmoved"]

/** Client libraries spell errors differently: `NoNode`, `NONODE`, `NO_NODE`, `NoNodeError`. */
const plain = (error: string): string => error.toLowerCase().replace(/[^a-z]|error$|exception$/g, "")

/** Whether nobody knows if a request was done. */
export const isUnanswered = ({ type, error = "" }: ZooKeeperEvent): boolean =>
  type === "info" || (type === "fail" && unanswered.includes(plain(error)))

/** What an answer says, as far as it was recorded. */
export function answerOf(event: ZooKeeperEvent): Answer {
  const { type, error = "", path, exists, children, results, session } = event
  const zxid = longOf(event.zxid)
  const known = treeErrors.find((one) => plain(one) === plain(error)) ?? "other"
  if (type === "fail") return { error: known, ...(zxid !== undefined && { zxid }) }
  const node = shownIn(event)
  return {
    ...(zxid !== undefined && { zxid }),
    ...(path !== undefined && { path }),
    ...(exists !== undefined && { exists }),
    ...(event.stat === null && { exists: false }),
    ...(children !== undefined && { children }),
    ...(Object.keys(node).length > 0 && { node }),
    ...(results !== undefined && { results: results.map(resultOf) }),
    ...(session !== undefined && { session }),
  }
}

const resultOf = (one: Result) => ({ ...(one.path !== undefined && { path: one.path }), node: shownIn(one) })

type Result = NonNullable<ZooKeeperEvent["results"]>[number]

function shownIn({ value, version, stat }: Pick<ZooKeeperEvent, "value" | "version" | "stat">): Shown {
  const [czxid, mzxid, owner] = [stat?.czxid, stat?.mzxid, stat?.ephemeralOwner].map(longOf)
  const shown = version ?? stat?.version
  return {
    ...(typeof value === "string" && { value }),
    ...(shown !== undefined && { version: shown }),
    ...(czxid !== undefined && { czxid }),
    ...(mzxid !== undefined && { mzxid }),
    ...(owner !== undefined && { ephemeral: owner !== 0 }),
  }
}

/** A number of 64 bits. Negative ones mean that there is none. */
export function longOf(given: unknown): number | undefined {
  const number = typeof given === "string" ? Number.parseInt(given, 16) : given
  return typeof number === "number" && number >= 0 && number < 2 ** 63 ? number : undefined
}
