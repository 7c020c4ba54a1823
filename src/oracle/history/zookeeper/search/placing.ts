import type { Write } from "../model/operations.ts"
import type { EventType } from "../model/watches.ts"
import { isHidden, type Step } from "../steps/step.ts"
import { unlink } from "./chain.ts"
import { newLookahead } from "./lookahead.ts"
import type { Plan, Task } from "./plan.ts"
import { refuses } from "./refusing.ts"
import type { Trail } from "./trail.ts"
import { fingerprintKeys } from "./trail.ts"
import type { Node, Tree } from "./tree.ts"
import { newWatching } from "./watching.ts"
import { deletes, type Writing, writes } from "./writing.ts"

/** Settles what the history leaves open about a step. */
export interface Choices {
  /** A number below `count`. */
  pick(count: number): number
  nameFor(write: Write): string
}

/** Gives a step the next place in the order. Returns whether it fits there; if not, the trail must go back. */
export type Place = (task: Task, choices: Choices) => boolean

/** The nodes to check with the lookahead after an event. Once a sequential node exists, the number before it can no longer be used. */
function concerned(node: Node, event: EventType): readonly (Node | undefined)[] {
  if (event === "NodeDataChanged") return [node]
  const { parent, name, number, known } = node
  const before = known.isNumbered && number ? `${name.slice(0, -10)}${String(number - 1).padStart(10, "0")}` : ""
  return [node, parent, parent?.children?.get(before)]
}

/** `blame` gets the other step, and the node, for whose sake a step does not fit. */
export function newPlace(
  trail: Trail,
  tree: Tree,
  plan: Plan,
  depth: number,
  blame: (task: Task, node?: Node) => void,
): Place {
  const lookahead = newLookahead(tree, plan, depth)
  const watching = newWatching(trail, tree, plan, finish)
  const feature = fingerprintKeys.task

  function finish(task: Task): void {
    trail.set(task, "isDone", true)
    trail.toggle(feature, task.id)
    for (const link of task.links) unlink(trail, link)
  }

  function looks(writing: Writing, choices: Choices): boolean {
    const { needs, listing, error, parts, zxid } = writing.step
    if (zxid !== undefined && zxid < tree.now.zxid) return false
    if (!needs.every((need) => tree.requires(tree.nodeAt(need.path), need))) return false
    if (listing !== undefined && !tree.requiresListing(listing)) return false
    return error === undefined || (parts.length > 0 && refuses(trail, writing, choices.pick(parts.length), error))
  }

  function changes(writing: Writing): boolean {
    const { step, zxid } = writing
    const session = plan.sessionOf(step.session)
    const isOwn = ({ known }: Node) => known.session === step.session
    if (zxid !== undefined && zxid <= tree.now.zxid) return false
    if (step.isWrite || (step.ends && session.nodes.some(isOwn))) tree.raise(zxid ?? tree.now.zxid + 1)
    if (step.ends) return session.nodes.every((node) => !isOwn(node) || deletes(writing, node))
    if (!step.parts.every((part) => writes(writing, part))) return false
    const created = writing.happenings.filter(({ event, node }) => event === "NodeCreated" && isOwn(node))
    if (created.length > 0)
      trail.set(session, "nodes", [...session.nodes.filter(isOwn), ...created.map(({ node }) => node)])
    return true
  }

  /** Gives up the hidden writes that cannot follow a step. Returns the nodes that they were about. */
  function overtakes({ isWrite, ends, session, sent }: Step): readonly Node[] {
    const { hidden } = plan.sessionOf(session)
    const nodes: Node[] = []
    while (hidden.next !== undefined && (ends || (isWrite && hidden.next.item.step.sent < sent))) {
      const { item } = hidden.next
      for (const { path } of item.step.parts) if (path !== undefined) nodes.push(tree.nodeAt(path))
      finish(item)
    }
    return nodes
  }

  function hasFuture(node: Node | undefined): boolean {
    const lost = node && lookahead(node)
    if (lost !== undefined) blame(lost, node)
    return lost === undefined
  }

  return (task, choices) => {
    const { step } = task
    const { nameFor } = choices
    const writing: Writing = {
      tree,
      step,
      zxid: step.kind === "change" ? step.zxid : undefined,
      happenings: [],
      nameFor,
    }
    if (!(step.kind === "look" ? looks(writing, choices) : changes(writing))) return false
    if (step.zxid !== undefined && tree.now.zxid > step.zxid) return false
    tree.raise(step.zxid ?? 0)
    const happenings = step.kind === "look" ? [] : writing.happenings
    // Where parents do not count their children, nobody notices a node without a name.
    if (tree.isFlat && isHidden(step) && happenings.every(({ node }) => node.name.includes("\0"))) return false
    const against = watching.fire(happenings, writing.zxid)
    if (against !== undefined) blame(against)
    finish(task)
    if (against !== undefined || step.awaits.some((line) => plan.events.get(line)?.isDone === false)) return false
    watching.set(task)
    if (!overtakes(step).every(hasFuture)) return false
    return happenings.every(({ node, event }) => concerned(node, event).every(hasFuture))
  }
}
