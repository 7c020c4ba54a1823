// Checks a write that ZooKeeper rejected, for the search: the tree at this position must give that error. For a
// `multi`, the history does not say which of its writes failed, so the search tries each.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { TreeError } from "../model/operations.ts"
import { errorPrecondition, writePrecondition } from "../steps/preconditions.ts"
import type { OrderingWrite } from "../steps/step.ts"
import type { UndoTrail } from "./trail.ts"
import type { SearchTree, SearchTreeNode } from "./tree.ts"
import { hasChildren, type TreeWriteContext, tryWrite } from "./writing.ts"

/** Whether a request can be rejected at one of its parts. That part sees the earlier ones, which are then taken back. */
export function tryReject(trail: UndoTrail, context: TreeWriteContext, index: number, error: TreeError): boolean {
  const { tree, step } = context
  const part = step.parts[index] as OrderingWrite
  if (index === 0) return isRefused(tree, part, error)
  const mark = trail.mark()
  const earlier = step.parts.slice(0, index)
  const isPossible = earlier.every((one) => tryWrite(context, one)) && isRefused(tree, part, error)
  trail.backTo(mark)
  if (!isPossible) return false
  // Taking the parts back has also forgotten what they showed of the tree. So their preconditions are required again, except
  // for a node that an earlier part had changed.
  const isUntouched = (path: string, at: number) => earlier.slice(0, at).every((one) => one.path !== path)
  const preconditions = [
    ...earlier.map((one) => (one.path ? writePrecondition(one, one.path) : undefined)),
    errorPrecondition(part.write, error),
  ]
  return preconditions.every(
    (precondition, at) =>
      !precondition ||
      !isUntouched(precondition.path, at) ||
      tree.requires(tree.nodeAt(precondition.path), precondition),
  )
}

/** Whether a write can get an error from the tree as it is. */
export function isRefused(tree: SearchTree, part: OrderingWrite, error: TreeError): boolean {
  const { write } = part
  const reason = errorPrecondition(write, error)
  if (reason !== undefined) return tree.requires(tree.nodeAt(reason.path), reason)
  if (write.f === "create") return error === "NodeExists" && mayBeTaken(tree, write.path)
  const node = tree.nodeAt(write.path)
  if (write.f !== "delete" || error !== "NotEmpty" || !tree.requires(node, writePrecondition(part, write.path)))
    return false
  // Unless its children were listed or counted, the node may have one that the history never mentions.
  return hasChildren(node) || (!node.known.isListed && node.known.numChildren === undefined)
}

/** Whether somebody may have given a node the name that a sequential one is about to get. */
function mayBeTaken(tree: SearchTree, start: string): boolean {
  const { children, known } = tree.nodeAt(parentOf(start))
  const isNext = ({ path, number, known }: SearchTreeNode) =>
    number !== undefined && path.slice(0, -10) === start && known.exists && !known.isNumbered
  return [...(children?.values() ?? [])].some(isNext) || !known.isListed
}
