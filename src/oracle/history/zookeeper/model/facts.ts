// Partial knowledge about a node. A history rarely shows every field, so comparing what is known with what a response
// needs has three results. After `maybe`, the caller assumes that the response is right, and learns the missing fields.

import { sameData } from "../../../../engine/data.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import type { ObservedNodeFields } from "./operations.ts"
import { type ChangeId, type ChangeOrder, withZxid } from "./order.ts"

/** What is known of a node between two of its changes. A field that is absent is unknown. */
export interface NodeFacts extends ObservedNodeFields {
  readonly exists?: boolean
  /** The session that created an ephemeral node. */
  readonly session?: string
  /** The changes whose zxids the node shows. Those from before the history are absent. */
  readonly dates?: Readonly<Partial<Record<"czxid" | "mzxid" | "pzxid", ChangeId>>>
  /** For a sequential node, the change that created its parent. Each new parent counts from 0. */
  readonly numberedIn?: ChangeId
}

/** Something that held at one moment. */
export interface NodePrecondition {
  readonly path: ZnodePath
  readonly facts: NodeFacts
  /** A version that the node did not have. */
  readonly notVersion?: number
}

/** Whether a precondition is met: `maybe` where the response depends on something unknown. */
export type PreconditionMatch = "yes" | "maybe" | "no"

const fields = ["value", "version", "czxid", "mzxid", "pzxid", "cversion", "numChildren", "ephemeral", "owner"] as const

export function meets(known: NodeFacts, { facts, notVersion }: Omit<NodePrecondition, "path">): PreconditionMatch {
  if (known.exists !== undefined && known.exists !== facts.exists) return "no"
  let found: PreconditionMatch = known.exists === undefined ? "maybe" : "yes"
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
export const isAboutData = ({ facts }: NodePrecondition): boolean =>
  fields.some((field) => field !== "ephemeral" && field in facts)

/** The order with the zxids that a node shows of its changes. Undefined where that contradicts what is known. */
export function withDates(order: ChangeOrder | undefined, facts: NodeFacts): ChangeOrder | undefined {
  let next = order
  for (const field of ["czxid", "mzxid", "pzxid"] as const) {
    const change = facts.dates?.[field]
    const zxid = facts[field]
    if (change !== undefined && zxid !== undefined) next = next && withZxid(next, change, zxid)
  }
  return next
}

/** All preconditions at one moment, one for each path. Undefined where two contradict each other. */
export function mergePreconditions(
  preconditions: readonly NodePrecondition[],
): readonly NodePrecondition[] | undefined {
  const byPath = new Map<ZnodePath, NodePrecondition>()
  for (const precondition of preconditions) {
    const other = byPath.get(precondition.path)
    if (other !== undefined && meets(other.facts, precondition) === "no") return undefined
    byPath.set(
      precondition.path,
      other === undefined
        ? precondition
        : { ...other, ...precondition, facts: { ...other.facts, ...precondition.facts } },
    )
  }
  return [...byPath.values()]
}
