// Prunes the ZooKeeper search. If /a has just reached version 5, a pending read needs version 4, and no remaining write
// can delete and create /a again, then this order is already wrong. The answer must be cautious: a step is reported
// only if it certainly cannot be placed any more.
//
// `agendas` has for each node the unplaced steps that create, set, delete or need it. `families` has the same for a
// node's children: listings, and sequential children. A node's `known.next` is the lowest number that its next
// sequential child can get.

import type { NodePrecondition } from "../model/facts.ts"
import { type ChildListing, lists } from "../steps/step.ts"
import type { UndoableList } from "./chain.ts"
import type { OrderingPlan, OrderingTask } from "./plan.ts"
import type { SearchTree, SearchTreeNode } from "./tree.ts"

/** Finds a step that can never get its place, now that a node is as it is. */
export type Lookahead = (node: SearchTreeNode) => OrderingTask | undefined

/**
 * A search that has put two changes in the wrong order would try all orders of unrelated steps before it went back. So it looks
 * at the next `depth` steps that need something of a changed node, and asks whether the writes that are left can still give
 * them that in time.
 */
export function newLookahead(
  tree: SearchTree,
  { agendas, families, sessionOf }: OrderingPlan,
  depth: number,
): Lookahead {
  const isInTime = (chain: UndoableList<OrderingTask> | undefined, line: number): boolean =>
    chain?.next !== undefined && chain.next.item.step.after <= line

  /** Whether a remaining write can create the node before the response at `line`. */
  function canCome({ id, parent, number }: SearchTreeNode, line: number): boolean {
    if (isInTime(agendas[id]?.creates, line)) return true
    if (parent === undefined || number === undefined || !isInTime(families[parent.id]?.creates, line)) return false
    return number >= parent.known.next || canCome(parent, line)
  }

  /** Whether a remaining write, or the end of its session, can delete the node before the response at `line`. */
  function canGo(node: SearchTreeNode, line: number): boolean {
    const { session } = node.known
    if (session !== undefined && sessionOf(session).lastsUntil <= line) return true
    return isInTime(agendas[node.id]?.deletes, line) || isInTime(node.parent && families[node.parent.id]?.deletes, line)
  }

  /** Whether enough other writes can set a node before a task, and give it the value that the task needs. */
  function canBeSet(node: SearchTreeNode, task: OrderingTask, times: number, value: unknown): boolean {
    let missing = times
    let hasValue = value === undefined
    for (let link = agendas[node.id]?.sets.next; link !== undefined; link = link.next) {
      const { step } = link.item
      if (step.after > task.step.line) return false
      if (link.item !== task) missing -= 1
      hasValue ||= step.parts.some(({ write }) => write.f === "set" && (write.value ?? value) === value)
      if (hasValue && missing <= 0) return true
    }
    return false
  }

  /** Whether the node meets a task's precondition, or can still do so through sets, or by being deleted and created. */
  function canMeet(node: SearchTreeNode, task: OrderingTask, { facts, notVersion }: NodePrecondition): boolean {
    const { line } = task.step
    const exists = tree.exists(node)
    if (exists === undefined || (!exists && !facts.exists)) return true
    if (!exists) return canCome(node, line)
    if (!facts.exists) return canGo(node, line)
    const { version, cversion, value = facts.value } = node.known
    let times = 0
    if (version !== undefined) times = version === notVersion ? 1 : (facts.version ?? version) - version
    const other = value === facts.value ? undefined : facts.value
    const isPast = times < 0 || (cversion !== undefined && cversion > (facts.cversion ?? cversion))
    if (!isPast && ((times === 0 && other === undefined) || canBeSet(node, task, times, other))) return true
    return canCome(node, line) && canGo(node, line)
  }

  function canList(node: SearchTreeNode, { step }: OrderingTask): boolean {
    const exists = tree.exists(node)
    if (exists === undefined || exists === lists(step.listing as ChildListing, node.name)) return true
    return exists ? canGo(node, step.line) : canCome(node, step.line)
  }

  function firstOf<T>(chain: UndoableList<T> | undefined, isLost: (item: T) => boolean): T | undefined {
    for (let link = chain?.next, left = depth; link !== undefined && left > 0; link = link.next, left -= 1)
      if (isLost(link.item)) return link.item
    return undefined
  }

  return (node) =>
    firstOf(agendas[node.id]?.preconditions, ({ task, precondition }) => !canMeet(node, task, precondition))?.task ??
    firstOf(node.parent && families[node.parent.id]?.listings, (task) => !canList(node, task)) ??
    firstOf(
      families[node.id]?.numbered,
      ({ task, number }) => number < node.known.next && !canCome(node, task.step.line),
    )?.task
}
