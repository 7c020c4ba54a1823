// ZooKeeper's rules for create, set, delete and check, applied to the mutable tree of the search. A function returns
// false if the write cannot succeed there, and the caller then undoes what it has changed.
//
// `tree.requires` checks a condition on a node, and assumes it from then on where the node's fields were unknown. In a
// node's `known` state, `next` is the lowest number for a sequential child, `isListed` means that all its children are
// known, and `pzxidMin` is a lower bound for an unknown `pzxid`. `shown` is what the response says about the node.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { VisibleTreeWrite } from "../model/operations.ts"
import type { WatchEventType } from "../model/watches.ts"
import { writePrecondition } from "../steps/preconditions.ts"
import type { OrderingStep, OrderingWrite } from "../steps/step.ts"
import { absent, type SearchTree, type SearchTreeNode, unknown } from "./tree.ts"

/** Something that a change did to a node. */
export interface SearchNodeEvent {
  readonly node: SearchTreeNode
  readonly event: WatchEventType
}

/** One change of the tree while it is made. */
export interface TreeWriteContext {
  readonly tree: SearchTree
  readonly step: OrderingStep
  readonly zxid: number | undefined
  readonly nodeEvents: SearchNodeEvent[]
  /** Chooses the name of a sequential node that nobody was told, for a write of it. */
  nameFor(write: VisibleTreeWrite): string
}

/** Does one write as ZooKeeper does. Returns whether it succeeds, and leaves its node as the response shows it. */
export function tryWrite(context: TreeWriteContext, part: OrderingWrite): boolean {
  const { tree } = context
  const { write, shown } = part
  const node = tree.nodeAt(part.path ?? context.nameFor(write))
  // A write of data always raises the version.
  if (write.f === "set" && shown?.version === 0) return false
  const precondition = writePrecondition(part, node.path)
  if (!tree.requires(node, precondition)) return false
  if (write.f === "check") return true
  if (write.f === "delete") return tryDelete(context, node)
  const number = part.path === undefined ? node.number : part.number
  const isDone =
    write.f === "set"
      ? trySet(context, node, write, precondition.facts.version)
      : tryCreate(context, node, write, number)
  return isDone && (shown === undefined || tree.requires(node, { facts: { exists: true, ...shown } }))
}

const holdsChildren = { facts: { exists: true, ephemeral: false } }

function tryCreate(
  context: TreeWriteContext,
  node: SearchTreeNode,
  write: VisibleTreeWrite & { f: "create" },
  number: number | undefined,
): boolean {
  const { tree, step, zxid } = context
  const { value, ephemeral = false, sequential = false } = write
  const parent = tree.nodeAt(parentOf(node.path))
  if (!tree.isFlat && !tree.requires(parent, holdsChildren)) return false
  if (number !== undefined) {
    if (number < parent.known.next) return false
    tree.put(parent, { ...parent.known, next: number + 1 })
  }
  const session = ephemeral ? step.session : undefined
  tree.put(node, {
    ...unknown,
    exists: true,
    value,
    version: 0,
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    cversion: 0,
    numChildren: 0,
    ephemeral,
    owner: session?.name?.id,
    session,
    isListed: true,
    isNumbered: sequential,
    pzxidMin: zxid === undefined ? tree.now.zxid : 0,
  })
  recordChildChange(context, node, "NodeCreated")
  return true
}

function trySet(
  { tree, zxid, nodeEvents }: TreeWriteContext,
  node: SearchTreeNode,
  write: VisibleTreeWrite & { f: "set" },
  before = -1,
): boolean {
  const { version } = node.known
  if ((write.version ?? -1) !== -1 && write.version !== before) return false
  tree.put(node, {
    ...node.known,
    value: write.value,
    version: version === undefined ? version : version + 1,
    mzxid: zxid,
  })
  nodeEvents.push({ node, event: "NodeDataChanged" })
  return true
}

export function tryDelete(context: TreeWriteContext, node: SearchTreeNode): boolean {
  const { tree } = context
  if (node.parent === undefined || (!tree.isFlat && hasChildren(node))) return false
  tree.put(node, { ...absent, isListed: true })
  recordChildChange(context, node, "NodeDeleted")
  return true
}

export const hasChildren = ({ count, known }: SearchTreeNode): boolean => count > 0 || (known.numChildren ?? 0) > 0

/** A node comes or goes, and its parent counts that. */
function recordChildChange(
  { tree, zxid, nodeEvents }: TreeWriteContext,
  node: SearchTreeNode,
  event: WatchEventType,
): void {
  nodeEvents.push({ node, event })
  if (tree.isFlat || node.parent === undefined) return
  const { known } = node.parent
  const { cversion, numChildren } = known
  tree.put(node.parent, {
    ...known,
    cversion: cversion === undefined ? cversion : cversion + 1,
    numChildren: numChildren === undefined ? numChildren : numChildren + (event === "NodeCreated" ? 1 : -1),
    pzxid: zxid,
    pzxidMin: zxid === undefined ? tree.now.zxid : 0,
  })
}
