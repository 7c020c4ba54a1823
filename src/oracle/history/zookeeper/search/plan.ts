// Indexes the steps of a ZooKeeper history for the search: by response line, by client, by session and by node. Each
// index is a linked list of the steps that have no place yet. Placing a step removes it from all its lists, and
// backtracking puts it back, so the head of a list is always the next step of its kind.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import { iterateUntilStopped } from "../../read/limits.ts"
import type { NodePrecondition } from "../model/facts.ts"
import { listPreconditions } from "../steps/preconditions.ts"
import {
  blankStep,
  isEphemeralRemoval,
  isHidden,
  type OrderingSession,
  type OrderingStep,
  type OrderingWrite,
} from "../steps/step.ts"
import { append, newChain, type UndoableList, type UndoableListLink } from "./chain.ts"
import type { SearchTree, SearchTreeNode } from "./tree.ts"

/** A step in one search. */
export interface OrderingTask {
  readonly id: number
  readonly step: OrderingStep
  /** Whether it has its place. A hidden step is also done when it is too late for it. */
  isDone: boolean
  /** The answered step that it must follow, for a hidden step. */
  previous: OrderingTask | undefined
  /** Its places in all chains, which it leaves when it is done. */
  readonly links: UndoableListLink<unknown>[]
}

/** The steps that are not done and concern one node. Those that change it are in the order in which they were sent. */
export interface NodeAgenda {
  /** In the order of their responses. */
  readonly preconditions: UndoableList<{ readonly task: OrderingTask; readonly precondition: NodePrecondition }>
  readonly creates: UndoableList<OrderingTask>
  readonly sets: UndoableList<OrderingTask>
  readonly deletes: UndoableList<OrderingTask>
}

/** The steps that are not done and concern the children of one node. */
export interface ChildrenAgenda {
  readonly listings: UndoableList<OrderingTask>
  /** Sequential children, in the order of their responses. */
  readonly numbered: UndoableList<{ readonly task: OrderingTask; readonly number: number }>
  /** The creations and deletions of sequential children whose names nobody was told. */
  readonly creates: UndoableList<OrderingTask>
  readonly deletes: UndoableList<OrderingTask>
}

export interface SessionPlan {
  readonly hidden: UndoableList<OrderingTask>
  /** It cannot end before this line. */
  lastsUntil: number
  /** Its ephemeral nodes. Some may be gone. */
  nodes: readonly SearchTreeNode[]
}

/** All that a search has left to do, in the orders in which it looks things up. */
export interface OrderingPlan {
  /** The answered steps and the events, by line. */
  readonly due: UndoableList<OrderingTask>
  /** For each client, its answered steps. */
  readonly clients: ReadonlyMap<string, UndoableList<OrderingTask>>
  /** By the line after which they can happen. The end of each session that has ephemeral nodes is one of them. */
  readonly hidden: readonly OrderingTask[]
  readonly events: ReadonlyMap<number, OrderingTask>
  sessionOf(session: OrderingSession): SessionPlan
  /** By the id of the node. */
  readonly agendas: readonly (NodeAgenda | undefined)[]
  readonly families: readonly (ChildrenAgenda | undefined)[]
}

export function createPlan(steps: readonly OrderingStep[], tree: SearchTree, shouldStop: () => boolean): OrderingPlan {
  const due = newChain<OrderingTask>()
  const clients = new Map<string, UndoableList<OrderingTask>>()
  const sessions = new Map<OrderingSession, SessionPlan>()
  const events = new Map<number, OrderingTask>()
  const hidden: OrderingTask[] = []
  const agendas: (NodeAgenda | undefined)[] = []
  const families: (ChildrenAgenda | undefined)[] = []
  const lastOf = new Map<OrderingSession, OrderingTask>()
  const closed = new Set<OrderingSession>()
  const link = <T>({ links }: OrderingTask, chain: UndoableList<T>, item: T) => links.push(append(chain, item))

  function sessionOf(session: OrderingSession): SessionPlan {
    const plan = sessions.get(session) ?? { hidden: newChain(), lastsUntil: 0, nodes: [] }
    sessions.set(session, plan)
    return plan
  }

  function agendaOf(path: string): NodeAgenda {
    const { id } = tree.nodeAt(path)
    agendas[id] ??= { preconditions: newChain(), creates: newChain(), sets: newChain(), deletes: newChain() }
    return agendas[id]
  }

  function familyOf(path: string): ChildrenAgenda {
    const { id } = tree.nodeAt(path)
    families[id] ??= { listings: newChain(), numbered: newChain(), creates: newChain(), deletes: newChain() }
    return families[id]
  }

  function addWrite(task: OrderingTask, { write, path }: OrderingWrite): void {
    if (path === undefined)
      link(task, familyOf(parentOf(write.path))[write.f === "create" ? "creates" : "deletes"], task)
    else if (write.f !== "check") link(task, agendaOf(path)[`${write.f}s`], task)
  }

  function addSent(task: OrderingTask): void {
    const { step } = task
    const session = sessionOf(step.session)
    if (step.kind === "event") events.set(step.line, task)
    else if (isHidden(step)) {
      task.previous = lastOf.get(step.session)
      hidden.push(task)
      link(task, session.hidden, task)
    } else {
      if (!step.ends) lastOf.set(step.session, task)
      const own = clients.get(step.client) ?? newChain()
      clients.set(step.client, own)
      link(task, own, task)
      session.lastsUntil = Math.max(session.lastsUntil, step.after)
      if (step.ends) closed.add(step.session)
    }
  }

  function addAnswered(task: OrderingTask): void {
    const { step } = task
    link(task, due, task)
    for (const precondition of listPreconditions(step))
      link(task, agendaOf(precondition.path).preconditions, { task, precondition })
    if (step.listing !== undefined) link(task, familyOf(step.listing.path).listings, task)
    for (const { write, number } of step.parts)
      if (number !== undefined) link(task, familyOf(parentOf(write.path)).numbered, { task, number })
  }

  const tasks = withKnownWatches(steps.filter((step) => !isEphemeralRemoval(step))).map(createTask)
  for (const task of iterateUntilStopped(tasks, shouldStop)) addSent(task)
  // A session with ephemeral nodes may expire unseen. So unless a step ends it, it gets a hidden step that does.
  const owners = new Set(
    steps.flatMap(({ kind, parts, session }) => (kind === "change" && parts.some(isEphemeral) ? session : [])),
  )
  const ends = [...owners]
    .filter((session) => !closed.has(session))
    .map((session): OrderingStep => ({ ...blankStep, kind: "change", session, ends: true }))
  for (const end of [...ends, ...steps.filter(isEphemeralRemoval)]) {
    const task = createTask({ ...end, after: sessionOf(end.session).lastsUntil }, tasks.length)
    task.previous = lastOf.get(end.session)
    tasks.push(task)
    hidden.push(task)
  }
  const changes = tasks.filter(({ step }) => step.kind === "change").sort(byAfter)
  for (const task of iterateUntilStopped(changes, shouldStop)) for (const part of task.step.parts) addWrite(task, part)
  const answered = tasks.filter(({ step }) => !isHidden(step)).sort((a, b) => a.step.line - b.step.line)
  for (const task of iterateUntilStopped(answered, shouldStop)) addAnswered(task)
  hidden.sort(byAfter)
  return { due, clients, hidden, events, sessionOf, agendas, families }
}

const byAfter = (a: OrderingTask, b: OrderingTask): number => a.step.after - b.step.after

const isEphemeral = ({ write }: OrderingWrite): boolean => write.f === "create" && write.ephemeral === true

const createTask = (step: OrderingStep, id: number): OrderingTask => ({
  id,
  step,
  isDone: false,
  previous: undefined,
  links: [],
})

/** In a part of a history, an event says nothing if the read that set its watch is missing. */
function withKnownWatches(steps: readonly OrderingStep[]): readonly OrderingStep[] {
  const set = new Set(steps.flatMap(({ kind, watches }) => (kind === "event" ? [] : watches)))
  return steps.filter(({ watches }) => watches.every((watch) => set.has(watch)))
}
