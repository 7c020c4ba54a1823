// One move of the ZooKeeper search: puts a step at the next position of the order. A read must match the tree, and a
// write must succeed on it with a higher zxid. The move then fires and sets watches, discards the unanswered writes
// that its session has now passed, and asks the lookahead whether the remaining steps are still possible.

import type { VisibleTreeWrite } from "../model/operations.ts"
import type { WatchEventType } from "../model/watches.ts"
import { isHidden, type OrderingStep } from "../steps/step.ts"
import { unlink } from "./chain.ts"
import { newLookahead } from "./lookahead.ts"
import type { OrderingPlan, OrderingTask } from "./plan.ts"
import { tryReject } from "./refusing.ts"
import type { UndoTrail } from "./trail.ts"
import { fingerprintKeys } from "./trail.ts"
import type { SearchTree, SearchTreeNode } from "./tree.ts"
import { newArmedWatches } from "./watching.ts"
import { type TreeWriteContext, tryDelete, tryWrite } from "./writing.ts"

/** Settles what the history leaves open about a step. */
export interface PlacementChoices {
  /** A number below `count`. */
  pick(count: number): number
  nameFor(write: VisibleTreeWrite): string
}

/** Gives a step the next place in the order. Returns whether it fits there; if not, the trail must go back. */
export type StepPlacer = (task: OrderingTask, choices: PlacementChoices) => boolean

/** The nodes to check with the lookahead after an event. Once a sequential node exists, the number before it can no longer be used. */
function listAffectedNodes(node: SearchTreeNode, event: WatchEventType): readonly (SearchTreeNode | undefined)[] {
  if (event === "NodeDataChanged") return [node]
  const { parent, name, number, known } = node
  const before = known.isNumbered && number ? `${name.slice(0, -10)}${String(number - 1).padStart(10, "0")}` : ""
  return [node, parent, parent?.children?.get(before)]
}

/**
 * If a step does not fit because another could then not be placed, `blame` gets that other step and the node. `depth` is
 * how many steps the lookahead checks.
 */
export function newPlacer(
  trail: UndoTrail,
  tree: SearchTree,
  plan: OrderingPlan,
  depth: number,
  blame: (task: OrderingTask, node?: SearchTreeNode) => void,
): StepPlacer {
  const lookahead = newLookahead(tree, plan, depth)
  const watching = newArmedWatches(trail, tree, plan, finish)
  const feature = fingerprintKeys.task

  function finish(task: OrderingTask): void {
    trail.set(task, "isDone", true)
    trail.toggle(feature, task.id)
    for (const link of task.links) unlink(trail, link)
  }

  function tryRead(context: TreeWriteContext, choices: PlacementChoices): boolean {
    const { preconditions, listing, error, parts, zxid } = context.step
    if (zxid !== undefined && zxid < tree.now.zxid) return false
    if (!preconditions.every((precondition) => tree.requires(tree.nodeAt(precondition.path), precondition)))
      return false
    if (listing !== undefined && !tree.requiresListing(listing)) return false
    return error === undefined || (parts.length > 0 && tryReject(trail, context, choices.pick(parts.length), error))
  }

  /** Applies a write, or the end of a session, which deletes its ephemeral nodes. Returns whether that succeeds. */
  function changes(context: TreeWriteContext): boolean {
    const { step, zxid } = context
    const session = plan.sessionOf(step.session)
    const isOwn = ({ known }: SearchTreeNode) => known.session === step.session
    if (zxid !== undefined && zxid <= tree.now.zxid) return false
    if (step.isWrite || (step.ends && session.nodes.some(isOwn))) tree.raise(zxid ?? tree.now.zxid + 1)
    if (step.ends) return session.nodes.every((node) => !isOwn(node) || tryDelete(context, node))
    if (!step.parts.every((part) => tryWrite(context, part))) return false
    const created = context.nodeEvents.filter(({ event, node }) => event === "NodeCreated" && isOwn(node))
    if (created.length > 0)
      trail.set(session, "nodes", [...session.nodes.filter(isOwn), ...created.map(({ node }) => node)])
    return true
  }

  /** Gives up the hidden writes that cannot follow a step. Returns the nodes that they were about. */
  function overtakes({ isWrite, ends, session, sent }: OrderingStep): readonly SearchTreeNode[] {
    const { hidden } = plan.sessionOf(session)
    const nodes: SearchTreeNode[] = []
    while (hidden.next !== undefined && (ends || (isWrite && hidden.next.item.step.sent < sent))) {
      const { item } = hidden.next
      for (const { path } of item.step.parts) if (path !== undefined) nodes.push(tree.nodeAt(path))
      finish(item)
    }
    return nodes
  }

  /** False if the lookahead finds a remaining step that this node can no longer satisfy. */
  function hasFuture(node: SearchTreeNode | undefined): boolean {
    const lost = node && lookahead(node)
    if (lost !== undefined) blame(lost, node)
    return lost === undefined
  }

  return (task, choices) => {
    const { step } = task
    const { nameFor } = choices
    const context: TreeWriteContext = {
      tree,
      step,
      zxid: step.kind === "change" ? step.zxid : undefined,
      nodeEvents: [],
      nameFor,
    }
    if (!(step.kind === "look" ? tryRead(context, choices) : changes(context))) return false
    if (step.zxid !== undefined && tree.now.zxid > step.zxid) return false
    // `raise` lifts the tree's last zxid to at least this one.
    tree.raise(step.zxid ?? 0)
    const nodeEvents = step.kind === "look" ? [] : context.nodeEvents
    // A name with \0 is that of a sequential node which no step mentions. In a flat tree nobody can notice such a node,
    // so the search need not try the write.
    if (tree.isFlat && isHidden(step) && nodeEvents.every(({ node }) => node.name.includes("\0"))) return false
    const against = watching.fire(nodeEvents, context.zxid)
    if (against !== undefined) blame(against)
    finish(task)
    // `awaits` has the notifications that the client got before this response. Their changes must be placed already.
    if (against !== undefined || step.awaits.some((line) => plan.events.get(line)?.isDone === false)) return false
    watching.set(task)
    if (!overtakes(step).every(hasFuture)) return false
    return nodeEvents.every(({ node, event }) => listAffectedNodes(node, event).every(hasFuture))
  }
}
