import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { Need } from "../model/facts.ts"
import type { TreeError, Write } from "../model/operations.ts"
import { none, type Part, type Step } from "./step.ts"

/** What a write needs of its own node to succeed. */
export function needOf({ write, shown }: Part, path: string): Need {
  if (write.f === "create") return { path, facts: { exists: false } }
  const version = write.f === "set" && shown?.version !== undefined ? shown.version - 1 : (write.version ?? -1)
  return { path, facts: version === -1 ? { exists: true } : { exists: true, version } }
}

/** What must have held for a write to get an error. Undefined where that is more than one fact, or cannot be. */
export function reasonFor(write: Write, error: TreeError): Need | undefined {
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
export function needsBefore({ needs, parts, error }: Step): readonly Need[] {
  if (parts.length === 0) return needs
  if (error !== undefined) {
    const reason = parts.length === 1 ? reasonFor((parts[0] as Part).write, error) : undefined
    return reason === undefined ? none : [reason]
  }
  const isFirst = (part: Part, index: number) => parts.findIndex(({ path }) => path === part.path) === index
  return parts.flatMap((part, index) =>
    part.path !== undefined && isFirst(part, index) ? needOf(part, part.path) : [],
  )
}

/** The nodes that a step is about. For a sequential node without a name, this is the beginning of its path. */
export const pathsOf = ({ needs, parts, watches }: Step): readonly string[] => [
  ...new Set(
    [...needs, ...watches, ...parts.map(({ write, path }) => (path ? { path } : write))].map(({ path }) => path),
  ),
]
