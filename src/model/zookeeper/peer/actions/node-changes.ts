import type { ZkOperation, ZkWrite } from "../../data/operations.ts"
import { lockPath, parentPath } from "../../data/paths.ts"
import { listChildren } from "../../data/tree.ts"
import type { DataTree } from "../../state.ts"

/** Changes to the nodes below `/nodes` that clients outside the model request. */
export type NodeChange = "create" | "createBelow" | "delete" | "multi"

const sequential: ZkWrite = { op: "create", path: `${parentPath}/n`, data: null, sequential: true }
/** The name is fixed, so a multi with this create fails while the node exists. */
const once: ZkWrite = { op: "create", path: `${parentPath}/once`, data: null }

/** The operation for such a change, or null if the tree has no node for it. Nobody touches the lock. */
export function createOperation(change: NodeChange, tree: DataTree): ZkOperation | null {
  if (change === "create") return sequential
  if (change === "multi") return { op: "multi", operations: [sequential, once] }
  const below = Object.keys(tree.nodes)
    .filter((path) => path.startsWith(`${parentPath}/`) && path !== lockPath)
    .sort()
  if (change === "createBelow")
    return below[0] === undefined ? null : { op: "create", path: `${below[0]}/below`, data: null }
  const last = below.findLast((path) => listChildren(tree, path).length === 0)
  return last === undefined ? null : { op: "delete", path: last, version: -1 }
}
