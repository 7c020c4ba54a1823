import { parentOf } from "../../../src/model/zookeeper/data/tree.ts"
import type { SeededRandom } from "../../../src/support/seeded-random.ts"
import type { ZooKeeperEvent } from "./zookeeper-history.ts"

/** What a client knows when it generates its next request. */
export interface ClientKnowledge {
  readonly random: SeededRandom
  /** Data that nobody has written yet. */
  readonly value: string
  /** The sequential nodes that its session has created and not yet asked to delete. */
  readonly mine: string[]
}

const paths = ["/q/a", "/q/b", "/q/a/x"]

function drawWrite({ random: { below }, value, mine }: ClientKnowledge): ZooKeeperEvent {
  const path = paths[below(paths.length)] as string
  const version = below(3) === 0 ? { version: below(3) } : {}
  const drawn = below(12)
  if (drawn < 3) return { f: "create", path, value, ...(below(4) === 0 && { ephemeral: true }) }
  if (drawn < 4) return { f: "create", path: "/q/n-", value, sequential: true, ephemeral: true }
  if (drawn < 7) return { f: "delete", ...(mine.length > 0 ? { path: mine.pop() } : { path, ...version }) }
  return drawn < 8 ? { f: "check", path, ...version } : { f: "set", path, value, ...version }
}

/** Each workload generates the next request of a client. The node `/q` exists from the start. */
export const workloads = {
  /** Everything at once, on a few nodes. The parts of a multi often concern the same one. */
  mixed(drawing: ClientKnowledge): ZooKeeperEvent {
    const { below } = drawing.random
    const path = paths[below(paths.length)] as string
    const watch = below(3) === 0
    const drawn = below(40)
    if (drawn < 12) return { f: drawn < 8 ? "get" : "exists", path, watch }
    if (drawn < 16) return { f: "children", path: parentOf(path), watch }
    if (drawn < 18) return { f: drawn < 17 ? "sync" : "close" }
    if (drawn >= 24) return drawWrite(drawing)
    const part = (at: number) => drawWrite({ ...drawing, value: `${drawing.value}.${at}` })
    return { f: "multi", operations: Array.from({ length: 2 + below(2) }, (_, at) => part(at)) }
  },
  /** ZooKeeper's recipe for a lock: create a sequential node, list and watch the others, and delete one's own. */
  lock({ random, value, mine }: ClientKnowledge): ZooKeeperEvent {
    if (mine.length === 0) return { f: "create", path: "/q/lock-", value, ephemeral: true, sequential: true }
    return random.below(2) === 0 ? { f: "children", path: "/q", watch: true } : { f: "delete", path: mine.pop() }
  },
} as const
