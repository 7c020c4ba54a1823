import { type EventType, eventFor } from "../model/watches.ts"
import type { Watch } from "../steps/step.ts"
import type { Plan, Task } from "./plan.ts"
import type { Trail } from "./trail.ts"
import { fingerprintKeys } from "./trail.ts"
import type { Node, Tree } from "./tree.ts"
import type { Happening } from "./writing.ts"

/** The watches that are set at one place in the order. */
export interface Watching {
  /** Sets the watch of a read. */
  set(task: Task): void
  /** Fires the watches that a change concerns. Returns a step that contradicts this, if there is one. */
  fire(happenings: readonly Happening[], zxid: number | undefined): Task | undefined
}

interface Armed {
  readonly watch: Watch
  readonly task: Task
}

/** `finish` gives an event its place. */
export function newWatching(trail: Trail, tree: Tree, plan: Plan, finish: (task: Task) => void): Watching {
  const byNode = new Map<Node, { all: readonly Armed[] }>()
  const feature = fingerprintKeys.watch

  /** The watches that a change fires, each with the events that it can send. A multi can give it several. */
  function triggered(happenings: readonly Happening[]): ReadonlyMap<Armed, readonly EventType[]> {
    const found = new Map<Armed, readonly EventType[]>()
    const add = (one: Armed, type: EventType | undefined) => {
      if (type !== undefined) found.set(one, [...(found.get(one) ?? []), type])
    }
    for (const { node, event } of happenings) {
      for (const one of byNode.get(node)?.all ?? []) add(one, eventFor(one.watch, event))
      if (event === "NodeDataChanged" || node.parent === undefined) continue
      for (const one of byNode.get(node.parent)?.all ?? [])
        if (one.watch.kind === "child") add(one, "NodeChildrenChanged")
    }
    return found
  }

  function remove(one: Armed): void {
    const armed = byNode.get(tree.nodeAt(one.watch.path))
    if (armed !== undefined)
      trail.set(
        armed,
        "all",
        armed.all.filter((other) => other !== one),
      )
    trail.toggle(feature, one.task.id)
  }

  function fireOne(one: Armed, types: readonly EventType[], zxid: number | undefined): Task | undefined {
    const { until, event } = one.watch
    const next = plan.clients.get(one.task.step.client)?.next?.item
    if (next !== undefined && next.step.line < until) return next
    const told = event && plan.events.get(event.line)
    if (event !== undefined && told?.isDone === false) {
      const hasZxid =
        event.zxid === undefined || (zxid === undefined ? event.zxid >= tree.now.zxid : event.zxid === zxid)
      if (!types.includes(event.type) || !hasZxid) return event.isLoose ? undefined : told
      if (!event.isLoose) tree.raise(event.zxid ?? 0)
      finish(told)
    }
    remove(one)
    return undefined
  }

  return {
    set(task) {
      for (const watch of task.step.watches) {
        const node = tree.nodeAt(watch.path)
        const armed = byNode.get(node) ?? { all: [] }
        byNode.set(node, armed)
        trail.set(armed, "all", [...armed.all, { watch, task }])
        trail.toggle(feature, task.id)
      }
    },
    fire(happenings, zxid) {
      if (byNode.size === 0) return undefined
      for (const [one, types] of triggered(happenings)) {
        const against = fireOne(one, types, zxid)
        if (against !== undefined) return against
      }
      return undefined
    },
  }
}
