// Derives what a step of a ZooKeeper history needs of single nodes. A `set` that returned version 4, for example, needs
// its node to exist with version 3. The search uses this to place a step, and to see early that one no longer fits.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { NodePrecondition } from "../model/facts.ts"
import type { TreeError, VisibleTreeWrite } from "../model/operations.ts"
import { none, type OrderingStep, type OrderingWrite } from "./step.ts"

/** What a write needs of its own node to succeed. */
export function writePrecondition({ write, shown }: OrderingWrite, path: string): NodePrecondition {
  if (write.f === "create") return { path, facts: { exists: false } }
  const version = write.f === "set" && shown?.version !== undefined ? shown.version - 1 : (write.version ?? -1)
  return { path, facts: version === -1 ? { exists: true } : { exists: true, version } }
}

/** What must have held for a write to get an error. Undefined where that is more than one fact, or cannot be. */
export function errorPrecondition(write: VisibleTreeWrite, error: TreeError): NodePrecondition | undefined {
  const { path } = write
  if (write.f === "create") {
    if (error === "NoNode") return { path: parentOf(path), facts: { exists: false } }
    if (error === "NoChildrenForEphemerals") return { path: parentOf(path), facts: { exists: true, ephemeral: true } }
    return error === "NodeExists" && !write.sequential ? { path, facts: { exists: true } } : undefined
  }
  const { version = -1 } = write
  if (error === "NoNode") return { path, facts: { exists: false } }
  return error === "BadVersion" && version !== -1 ? { path, facts: { exists: true }, notVersion: version } : undefined
}

/** What certainly held just before a step, as far as it concerns single nodes. */
export function listPreconditions({ preconditions, parts, error }: OrderingStep): readonly NodePrecondition[] {
  if (parts.length === 0) return preconditions
  if (error !== undefined) {
    const reason = parts.length === 1 ? errorPrecondition((parts[0] as OrderingWrite).write, error) : undefined
    return reason === undefined ? none : [reason]
  }
  const isFirst = (part: OrderingWrite, index: number) => parts.findIndex(({ path }) => path === part.path) === index
  return parts.flatMap((part, index) =>
    part.path !== undefined && isFirst(part, index) ? writePrecondition(part, part.path) : [],
  )
}

/** The nodes that a step is about. For a sequential node without a name, this is the beginning of its path. */
export const pathsOf = ({ preconditions, parts, watches }: OrderingStep): readonly string[] => [
  ...new Set(
    [...preconditions, ...watches, ...parts.map(({ write, path }) => (path ? { path } : write))].map(
      ({ path }) => path,
    ),
  ),
]
