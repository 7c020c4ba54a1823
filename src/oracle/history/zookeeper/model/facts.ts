import { sameData } from "../../../../engine/data.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import type { Shown } from "./operations.ts"
import { type ChangeId, type Order, withZxid } from "./order.ts"

/** What is known of a node between two of its changes. A field that is absent is unknown. */
export interface Facts extends Shown {
  readonly exists?: boolean
  /** The session that created an ephemeral node. */
  readonly session?: string
  /** The changes whose zxids the node shows. Those from before the history are absent. */
  readonly dates?: Readonly<Partial<Record<"czxid" | "mzxid" | "pzxid", ChangeId>>>
  /** For a sequential node, the change that created its parent. Each new parent counts from 0. */
  readonly numberedIn?: ChangeId
}

/** Something that held at one moment. */
export interface Need {
  readonly path: ZnodePath
  readonly facts: Facts
  /** A version that the node did not have. */
  readonly notVersion?: number
}

/** Whether a precondition is met: `maybe` where the response depends on something unknown. */
export type Fit = "yes" | "maybe" | "no"

const fields = ["value", "version", "czxid", "mzxid", "pzxid", "cversion", "numChildren", "ephemeral", "owner"] as const

export function meets(known: Facts, { facts, notVersion }: Omit<Need, "path">): Fit {
  if (known.exists !== undefined && known.exists !== facts.exists) return "no"
  let found: Fit = known.exists === undefined ? "maybe" : "yes"
  for (const field of fields) {
    if (!(field in facts)) continue
    if (!(field in known)) found = "maybe"
    else if (!sameData(known[field], facts[field])) return "no"
  }
  if (notVersion === undefined) return found
  if (known.version === notVersion) return "no"
  return known.version === undefined ? "maybe" : found
}

/** Whether a precondition says more than that a node exists, or that it does not. */
export const isAboutData = ({ facts }: Need): boolean => fields.some((field) => field !== "ephemeral" && field in facts)

/** The order with the zxids that a node shows of its changes. Undefined where that contradicts what is known. */
export function withDates(order: Order | undefined, facts: Facts): Order | undefined {
  let next = order
  for (const field of ["czxid", "mzxid", "pzxid"] as const) {
    const change = facts.dates?.[field]
    const zxid = facts[field]
    if (change !== undefined && zxid !== undefined) next = next && withZxid(next, change, zxid)
  }
  return next
}

/** All preconditions at one moment, one for each path. Undefined where two contradict each other. */
export function merged(needs: readonly Need[]): readonly Need[] | undefined {
  const byPath = new Map<ZnodePath, Need>()
  for (const need of needs) {
    const other = byPath.get(need.path)
    if (other !== undefined && meets(other.facts, need) === "no") return undefined
    byPath.set(need.path, other === undefined ? need : { ...other, ...need, facts: { ...other.facts, ...need.facts } })
  }
  return [...byPath.values()]
}
