// Checks watches during the ZooKeeper search. A placed read arms its watch, and a placed change fires it. The change
// then must match the notification that the client recorded, and must not come before a response that the client
// received ahead of that notification, because ZooKeeper notifies a client before it shows the change.

import { eventFor, type WatchEventType } from "../model/watches.ts"
import type { OrderingWatch } from "../steps/step.ts"
import type { OrderingPlan, OrderingTask } from "./plan.ts"
import type { UndoTrail } from "./trail.ts"
import { fingerprintKeys } from "./trail.ts"
import type { SearchTree, SearchTreeNode } from "./tree.ts"
import type { SearchNodeEvent } from "./writing.ts"

/** The watches that are set at one place in the order. */
export interface ArmedWatches {
  /** Sets the watch of a read. */
  set(task: OrderingTask): void
  /** Fires the watches that a change concerns. Returns a step that contradicts this, if there is one. */
  fire(nodeEvents: readonly SearchNodeEvent[], zxid: number | undefined): OrderingTask | undefined
}

interface Armed {
  readonly watch: OrderingWatch
  readonly task: OrderingTask
}

/** `finish` gives an event its place. */
export function newArmedWatches(
  trail: UndoTrail,
  tree: SearchTree,
  plan: OrderingPlan,
  finish: (task: OrderingTask) => void,
): ArmedWatches {
  const byNode = new Map<SearchTreeNode, { all: readonly Armed[] }>()
  const feature = fingerprintKeys.watch

  /** The watches that a change fires, each with the events that it can send. A multi can give it several. */
  function triggered(nodeEvents: readonly SearchNodeEvent[]): ReadonlyMap<Armed, readonly WatchEventType[]> {
    const found = new Map<Armed, readonly WatchEventType[]>()
    const add = (one: Armed, type: WatchEventType | undefined) => {
      if (type !== undefined) found.set(one, [...(found.get(one) ?? []), type])
    }
    for (const { node, event } of nodeEvents) {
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

  /**
   * Fires one watch, and returns the step that contradicts that, if any. This is the client's next response if it came
   * before `until`, the line up to which the client cannot have seen the change. Or it is the recorded notification
   * (`event`) if its type or zxid differs. A loose watch may have missed the change, so it stays armed instead.
   */
  function fireOne(one: Armed, types: readonly WatchEventType[], zxid: number | undefined): OrderingTask | undefined {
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
    fire(nodeEvents, zxid) {
      if (byNode.size === 0) return undefined
      for (const [one, types] of triggered(nodeEvents)) {
        const against = fireOne(one, types, zxid)
        if (against !== undefined) return against
      }
      return undefined
    },
  }
}
