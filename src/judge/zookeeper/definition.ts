import type { ModelledSystem } from "../by-model/modelled-system.ts"
import type { Operation } from "../read/line.ts"
import { allowed } from "./allowed.ts"
import { type ZooKeeperEvent, zooKeeperNotices, zooKeeperOperations } from "./events.ts"
import { type VisibleZooKeeperConfig, visibleZooKeeper } from "./model/model.ts"
import type { PromiseName } from "./model/rules.ts"
import type { VisibleZooKeeper } from "./model/state.ts"
import { zooKeeperObserver } from "./observer.ts"
import { zooKeeperSettings } from "./settings.ts"
import { textOf } from "./text.ts"

const without =
  (promise: PromiseName) =>
  (config: VisibleZooKeeperConfig): VisibleZooKeeperConfig => ({ ...config, without: [...config.without, promise] })

/** Histories of ZooKeeper, and of stores that speak its protocol. The tree of nodes is judged as a whole. */
export const zooKeeperDefinition: ModelledSystem<ZooKeeperEvent, VisibleZooKeeperConfig, VisibleZooKeeper> = {
  name: "zookeeper",
  operations: zooKeeperOperations,
  notices: zooKeeperNotices,
  settings: zooKeeperSettings.transform(({ sync, nodes }) => ({ sync, without: [], ...(nodes && { nodes }) })),
  partsOf: () => ["/"],
  model: visibleZooKeeper,
  observer: () => zooKeeperObserver,
  promises: [
    {
      name: "syncs-are-fresh",
      says: "After a sync, a client reads everything that its leader had committed.",
      without: (config) => ({ ...config, sync: "nothing" }),
    },
    {
      name: "clients-never-go-back",
      says: "Within a session, a client never sees an older state than before.",
      without: without("clients-never-go-back"),
    },
    {
      name: "watches-fire-once-and-first",
      says: "A watch fires once, and its client receives the event before it can see the change.",
      without: without("watches-fire-once-and-first"),
    },
  ],
  weaker,
  allowed,
  witness: ({ nodes }) =>
    nodes.paths.flatMap((path, index) => {
      const { exists, value, version } = nodes.items[index]?.versions.at(-1)?.facts ?? {}
      if (exists !== true) return []
      const data = value === undefined ? "" : ` = ${JSON.stringify(value)}`
      return [`${path}${data}${version === undefined ? "" : `, version ${version}`}`]
    }),
  textOf,
}

const reads: readonly string[] = ["get", "exists", "children", "sync"]

/**
 * Of a write one may know only that it was sent, and of a read with a watch that the watch may have been set. Sessions and
 * events stay as they are: without them, fewer answers would be possible.
 */
function weaker({ request, answer }: Operation<ZooKeeperEvent>): ZooKeeperEvent | undefined {
  const { f, process, type, watch } = request.event
  if (type === "event" || f === "connect" || f === "close") return answer?.event ?? request.event
  const isLeftOut = reads.includes(f) ? watch !== true : answer?.event.type === "fail"
  return isLeftOut ? undefined : { process, f, type: "info" }
}
