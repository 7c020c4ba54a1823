import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import { paced } from "../../read/limits.ts"
import type { Need } from "../model/facts.ts"
import { needsBefore } from "../steps/needs.ts"
import { blankStep, isHidden, isVanishing, type Part, type Session, type Step } from "../steps/step.ts"
import { append, type Chain, type Link, newChain } from "./chain.ts"
import type { Node, Tree } from "./tree.ts"

/** A step in one search. */
export interface Task {
  readonly id: number
  readonly step: Step
  /** Whether it has its place. A hidden step is also done when it is too late for it. */
  isDone: boolean
  /** The answered step that it must follow, for a hidden step. */
  previous: Task | undefined
  /** Its places in all chains, which it leaves when it is done. */
  readonly links: Link<unknown>[]
}

/** The steps that are not done and concern one node. Those that change it are in the order in which they were sent. */
export interface Agenda {
  /** In the order of their responses. */
  readonly needs: Chain<{ readonly task: Task; readonly need: Need }>
  readonly creates: Chain<Task>
  readonly sets: Chain<Task>
  readonly deletes: Chain<Task>
}

/** The same for the children of a node. */
export interface FamilyAgenda {
  readonly listings: Chain<Task>
  /** Sequential children, in the order of their responses. */
  readonly numbered: Chain<{ readonly task: Task; readonly number: number }>
  /** The creations and deletions of sequential children whose names nobody was told. */
  readonly creates: Chain<Task>
  readonly deletes: Chain<Task>
}

export interface SessionPlan {
  readonly hidden: Chain<Task>
  /** It cannot end before this line. */
  lastsUntil: number
  /** Its ephemeral nodes. Some may be gone. */
  nodes: readonly Node[]
}

/** All that a search has left to do, in the orders in which it looks things up. */
export interface Plan {
  /** The answered steps and the events, by line. */
  readonly due: Chain<Task>
  /** For each client, its answered steps. */
  readonly clients: ReadonlyMap<string, Chain<Task>>
  /** By the line after which they can happen. The end of each session that has ephemeral nodes is one of them. */
  readonly hidden: readonly Task[]
  readonly events: ReadonlyMap<number, Task>
  sessionOf(session: Session): SessionPlan
  /** By the id of the node. */
  readonly agendas: readonly (Agenda | undefined)[]
  readonly families: readonly (FamilyAgenda | undefined)[]
}

export function planOf(steps: readonly Step[], tree: Tree, shouldStop: () => boolean): Plan {
  const due = newChain<Task>()
  const clients = new Map<string, Chain<Task>>()
  const sessions = new Map<Session, SessionPlan>()
  const events = new Map<number, Task>()
  const hidden: Task[] = []
  const agendas: (Agenda | undefined)[] = []
  const families: (FamilyAgenda | undefined)[] = []
  const lastOf = new Map<Session, Task>()
  const closed = new Set<Session>()
  const link = <T>({ links }: Task, chain: Chain<T>, item: T) => links.push(append(chain, item))

  function sessionOf(session: Session): SessionPlan {
    const plan = sessions.get(session) ?? { hidden: newChain(), lastsUntil: 0, nodes: [] }
    sessions.set(session, plan)
    return plan
  }

  function agendaOf(path: string): Agenda {
    const { id } = tree.nodeAt(path)
    agendas[id] ??= { needs: newChain(), creates: newChain(), sets: newChain(), deletes: newChain() }
    return agendas[id]
  }

  function familyOf(path: string): FamilyAgenda {
    const { id } = tree.nodeAt(path)
    families[id] ??= { listings: newChain(), numbered: newChain(), creates: newChain(), deletes: newChain() }
    return families[id]
  }

  function addWrite(task: Task, { write, path }: Part): void {
    if (path === undefined)
      link(task, familyOf(parentOf(write.path))[write.f === "create" ? "creates" : "deletes"], task)
    else if (write.f !== "check") link(task, agendaOf(path)[`${write.f}s`], task)
  }

  function addSent(task: Task): void {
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

  function addAnswered(task: Task): void {
    const { step } = task
    link(task, due, task)
    for (const need of needsBefore(step)) link(task, agendaOf(need.path).needs, { task, need })
    if (step.listing !== undefined) link(task, familyOf(step.listing.path).listings, task)
    for (const { write, number } of step.parts)
      if (number !== undefined) link(task, familyOf(parentOf(write.path)).numbered, { task, number })
  }

  const tasks = withKnownWatches(steps.filter((step) => !isVanishing(step))).map(taskOf)
  for (const task of paced(tasks, shouldStop)) addSent(task)
  const owners = new Set(
    steps.flatMap(({ kind, parts, session }) => (kind === "change" && parts.some(isEphemeral) ? session : [])),
  )
  const ends = [...owners]
    .filter((session) => !closed.has(session))
    .map((session): Step => ({ ...blankStep, kind: "change", session, ends: true }))
  for (const end of [...ends, ...steps.filter(isVanishing)]) {
    const task = taskOf({ ...end, after: sessionOf(end.session).lastsUntil }, tasks.length)
    task.previous = lastOf.get(end.session)
    tasks.push(task)
    hidden.push(task)
  }
  const changes = tasks.filter(({ step }) => step.kind === "change").sort(byAfter)
  for (const task of paced(changes, shouldStop)) for (const part of task.step.parts) addWrite(task, part)
  const answered = tasks.filter(({ step }) => !isHidden(step)).sort((a, b) => a.step.line - b.step.line)
  for (const task of paced(answered, shouldStop)) addAnswered(task)
  hidden.sort(byAfter)
  return { due, clients, hidden, events, sessionOf, agendas, families }
}

const byAfter = (a: Task, b: Task): number => a.step.after - b.step.after

const isEphemeral = ({ write }: Part): boolean => write.f === "create" && write.ephemeral === true

const taskOf = (step: Step, id: number): Task => ({ id, step, isDone: false, previous: undefined, links: [] })

/** In a part of a history, an event says nothing if the read that set its watch is missing. */
function withKnownWatches(steps: readonly Step[]): readonly Step[] {
  const set = new Set(steps.flatMap(({ kind, watches }) => (kind === "event" ? [] : watches)))
  return steps.filter(({ watches }) => watches.every((watch) => set.has(watch)))
}
