import { newFollower } from "../follow/index.ts"
import type { Line } from "../read/line.ts"
import type { ZooKeeperEvent } from "./events.ts"
import type { Facts } from "./model/facts.ts"
import { type VisibleZooKeeperConfig, visibleZooKeeper } from "./model/model.ts"
import { nodeAt, type VisibleZooKeeper } from "./model/state.ts"
import { zooKeeperObserver } from "./observer.ts"
import { shownText } from "./text.ts"

type Candidate = readonly [text: string, event: Partial<ZooKeeperEvent>]

/** What an impossible answer could have been: all answers that a node suggests, as far as they are possible. */
export function allowed(
  config: VisibleZooKeeperConfig,
  line: Line<ZooKeeperEvent>,
  states: readonly VisibleZooKeeper[],
): readonly string[] {
  const { event, request } = line
  if (request === undefined) return []
  const { process, f, op } = event
  const found = states.flatMap((state) => {
    const model = { ...visibleZooKeeper(config), initial: state }
    const isPossible = ([, answer]: Candidate) => {
      const other = { process, f, op, type: "ok", ...answer } as ZooKeeperEvent
      return newFollower(model, zooKeeperObserver).add({ ...line, event: other }) === "explained"
    }
    return candidates(request.event, state).filter(isPossible)
  })
  return [...new Set(found.map(([text]) => text))]
}

function candidates({ f, path }: ZooKeeperEvent, state: VisibleZooKeeper): readonly Candidate[] {
  const errors = errorsOf[f] ?? []
  const refused = errors.map((error): Candidate => [error, { type: "fail", error }])
  if (path === undefined || f === "children") return refused
  const shown = nodeAt(state, path).versions.flatMap(({ facts }) => shownIn(f, facts))
  return [...shown, ...(f === "create" || f === "delete" || f === "check" ? [["ok", {}] as const] : []), ...refused]
}

/** The errors that each operation can have. */
const errorsOf: Readonly<Record<string, readonly string[]>> = {
  create: ["NodeExists", "NoNode", "NoChildrenForEphemerals"],
  set: ["NoNode", "BadVersion"],
  delete: ["NoNode", "BadVersion", "NotEmpty"],
  check: ["NoNode", "BadVersion"],
  get: ["NoNode"],
  children: ["NoNode"],
}

/** The answers that a version of a node suggests. */
function shownIn(f: string, { exists, value, version }: Facts): readonly Candidate[] {
  if (f === "exists" && exists === false) return [["it does not exist", { exists }]]
  if (exists !== true || (f !== "get" && f !== "exists" && f !== "set")) return []
  const number = version === undefined ? {} : { version: f === "set" ? version + 1 : version }
  const data = f === "get" && typeof value === "string" ? { value } : {}
  const answer = { ...data, ...number }
  return [[shownText(answer), answer]]
}
