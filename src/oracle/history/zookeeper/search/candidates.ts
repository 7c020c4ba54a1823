// Chooses which steps the ZooKeeper search tries at the next position of the order, and in which sequence.
//
// The candidates are the next step of each client, and the hidden steps: unanswered writes and ends of sessions. A step
// must wait for all that were answered before its `after` line, and for those with lower zxids. The step with the
// lowest zxid or the earliest response is tried first, then those that touch the same nodes as the earliest, then the
// rest.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import { never, type OrderingStep } from "../steps/step.ts"
import type { UndoableList } from "./chain.ts"
import type { OrderingPlan, OrderingTask } from "./plan.ts"
import type { UndoTrail } from "./trail.ts"
import type { SearchTree } from "./tree.ts"

/** The steps that can come next in the order. */
export interface CandidateSteps {
  /** The first line whose step has no place yet. Every step that was sent later comes after that one. */
  frontier(): number
  /** Takes in the clients and the hidden steps that the frontier has reached. */
  advance(): void
  /** For each client that is at work, the steps that it has left. */
  clients(): readonly UndoableList<OrderingTask>[]
  /** The likeliest first. The search must be in the same state each time that it takes one. */
  all(): Iterable<OrderingTask>
  /** The step with the lowest zxid among the next ones of all clients. */
  lowest(): OrderingTask | undefined
}

export interface CandidateLimits {
  /** How many lines before its first request a client may have read the tree. */
  readonly reach: number
  /** How many hidden steps, and how many names of a sequential node, are tried at one place. */
  readonly breadth: number
}

/** `leavesOut` is called if a limit hides an option. */
export function newCandidates(
  trail: UndoTrail,
  tree: SearchTree,
  plan: OrderingPlan,
  { reach, breadth }: CandidateLimits,
  leavesOut: () => void,
): CandidateSteps {
  const frontier = (): number => plan.due.next?.item.step.line ?? never
  const firstOf = (client: UndoableList<OrderingTask>): OrderingStep => client.next?.item.step as OrderingStep
  /** The clients by the line at which their first step becomes a candidate. `reach` can delay that line. */
  const sleeping = [...plan.clients.values()]
    .map((client) => ({ client, wakes: Math.max(firstOf(client).after, firstOf(client).sent - reach) }))
    .sort((a, b) => a.wakes - b.wakes)
  // If `reach` delays a client, the search does not try every order.
  if (sleeping.some(({ client, wakes }) => wakes > Math.max(firstOf(client).after, frontier()))) leavesOut()
  const state = {
    clients: [] as readonly UndoableList<OrderingTask>[],
    woken: 0,
    hidden: [] as readonly OrderingTask[],
    reached: 0,
  }

  function advance(): void {
    const line = frontier()
    for (let one = sleeping[state.woken]; one !== undefined && one.wakes <= line; one = sleeping[state.woken]) {
      trail.set(state, "clients", [...state.clients.filter(({ next }) => next !== undefined), one.client])
      trail.set(state, "woken", state.woken + 1)
    }
    for (let one = plan.hidden[state.reached]; one && one.step.after <= line; one = plan.hidden[state.reached]) {
      trail.set(state, "hidden", [one, ...state.hidden.filter(({ isDone }) => !isDone)])
      trail.set(state, "reached", state.reached + 1)
    }
  }

  function lowest(): OrderingTask | undefined {
    let found: OrderingTask | undefined
    for (const { next } of state.clients) {
      // If a client's next step has no zxid, the step after it counts instead.
      const task = next?.item.step.zxid === undefined ? next?.next?.item : next.item
      if (task !== undefined && rankOf(task.step) < (found ? rankOf(found.step) : never)) found = task
    }
    return found
  }

  function hiddenSteps(): readonly OrderingTask[] {
    const hasEffect = ({ ends, session }: OrderingStep) =>
      !ends || plan.sessionOf(session).nodes.some(({ known }) => known.session === session)
    // A hidden step must wait for `previous`, the last answered step that its session sent before it.
    return state.hidden.filter(({ isDone, previous, step }) => !isDone && previous?.isDone !== false && hasEffect(step))
  }

  function* all(): Iterable<OrderingTask> {
    const first = plan.due.next?.item as OrderingTask
    const line = frontier()
    const low = lowest()
    const most = low === undefined ? never : rankOf(low.step)
    /**
     * Whether a step can come before the waiting step with the lowest zxid. A write whose zxid is unknown needs a free
     * zxid between the tree's and that one. Ranks are doubled zxids (`rankOf`).
     */
    const hasRoom = ({ step }: OrderingTask): boolean =>
      step.zxid === undefined
        ? !step.isWrite || step.kind === "look" || 2 * (tree.now.zxid + 1) <= most
        : rankOf(step) <= most
    const next = state.clients.flatMap(({ next }) =>
      next && next.item.step.after <= line && hasRoom(next.item) ? next.item : [],
    )
    next.sort((a, b) => a.step.line - b.step.line)
    let best: OrderingTask | undefined
    if (low !== undefined && next.includes(low)) best = low
    else if (next[0] === first) best = first
    if (best !== undefined) yield best
    const isNear = (task: OrderingTask) => areRelated(task.step, first.step)
    const hidden = hiddenSteps().filter(hasRoom)
    const near = hidden.filter(isNear)
    const far = hidden.filter((task) => !isNear(task))
    if (Math.max(near.length, far.length) > breadth) leavesOut()
    yield* next.filter((task) => task !== best && isNear(task))
    yield* near.slice(0, breadth)
    yield* next.filter((task) => task !== best && !isNear(task))
    yield* far.slice(0, breadth)
  }

  return { frontier, advance, clients: () => state.clients, all, lowest }
}

/** Orders steps by their zxids. They are doubled, so that the change with a zxid can come just before the reads with that zxid. */
function rankOf({ zxid, kind }: OrderingStep): number {
  if (zxid === undefined) return never
  return kind === "change" ? 2 * zxid - 1 : 2 * zxid
}

/** Whether a step is likely to be the one that another waits for. */
function areRelated(one: OrderingStep, other: OrderingStep): boolean {
  if (one.client === other.client) return true
  const paths = [...other.preconditions, ...other.watches, ...other.parts.map(({ write }) => write)].map(
    ({ path }) => path,
  )
  return one.parts.some(({ write, path }) =>
    paths.some(
      (mine) => mine === path || (write.f !== "set" && (parentOf(write.path) === mine || mine.startsWith(write.path))),
    ),
  )
}
