import { type EnabledStep, enabledSteps, type Model } from "../src/engine/index.ts"
import { newValueInterner } from "../src/engine/intern.ts"
import { take } from "../src/engine/walk.ts"
import { invariant } from "../src/support/errors.ts"

/** What an observer sees of a step, or null if it sees nothing. */
export type StepObserver<S> = (before: S, step: EnabledStep<S>, after: S) => string | null

/** What can be seen of something: each of its states, by number, stands for all that was seen so far. */
export interface TraceAutomaton {
  readonly start: number
  /** The state after another observation, or null if that cannot be seen here. */
  after(state: number, label: string): number | null
}

/** Whether everything that an observer can see of one model can also be seen of another. */
export interface InclusionResult {
  /**
   * A shortest sequence that can be seen of the first model and not of the second, or null. Its last element is the one
   * that the second model does not allow.
   */
  readonly excluded: readonly string[] | null
  /**
   * The number of pairs searched. Each consists of a state of the first model and of all states that the second model
   * can be in after the same observations.
   */
  readonly pairs: number
}

/**
 * Searches every reachable state of the first model. Along with each, it tracks all states that the second model can be
 * in after the same observations (a subset construction, built on demand). It stops at the first observation that
 * leaves no such state. No shorter sequence of observations does that.
 */
export const checkTraceInclusion = <S extends object>(
  fine: Model<S>,
  coarse: Model<S>,
  observe: StepObserver<S>,
): InclusionResult => checkInclusion(fine, determinise(buildGraph(coarse, observe)), observe)

/** The same for anything else that tells what can be seen. `atEnd` is what can be seen of a state without a next step. */
export function checkInclusion<S extends object>(
  fine: Model<S>,
  second: TraceAutomaton,
  observe: StepObserver<S>,
  atEnd?: (last: S) => string | null,
): InclusionResult {
  const first = buildGraph(fine, observe, atEnd)
  const found = [{ state: 0, set: second.start, parent: -1, label: null as string | null }]
  const known = new Set([`0 ${second.start}`])
  for (let at = 0; at < found.length; at += 1) {
    const { state, set } = found[at] as (typeof found)[number]
    for (const { to, label } of first(state)) {
      const next = label === null ? set : second.after(set, label)
      if (next === null) return { excluded: [...collectLabels(found, at), label ?? ""], pairs: found.length }
      const key = `${to} ${next}`
      if (known.has(key)) continue
      known.add(key)
      found.push({ state: to, set: next, parent: at, label })
    }
  }
  return { excluded: null, pairs: found.length }
}

interface Edge {
  readonly to: number
  readonly label: string | null
}

/**
 * The states of a model by number, starting with 0 for the initial one, with the observations on the way to the next
 * states.
 */
function buildGraph<S extends object>(
  model: Model<S>,
  observe: StepObserver<S>,
  atEnd: (last: S) => string | null = () => null,
): (state: number) => readonly Edge[] {
  const numberOf = newStateNumbering()
  const states = [model.initial]
  numberOf(model.initial)
  const edges: (readonly Edge[])[] = []

  function edgesFrom(number: number, before: S): readonly Edge[] {
    const next = enabledSteps(model, before).map((step) => {
      const after = take(before, step)
      const to = numberOf(after)
      states[to] ??= after
      return { to, label: observe(before, step, after) }
    })
    return next.length > 0 ? next : [{ to: number, label: atEnd(before) }]
  }

  return (state) => {
    const before = states[state] as S
    edges[state] ??= edgesFrom(state, before)
    return edges[state]
  }
}

/**
 * Numbers states. The history is left out, because no step depends on it. Parts that states share are compared only
 * once.
 */
function newStateNumbering(): (state: object) => number {
  const { idOf } = newValueInterner()
  const numbers = new Map<string, number>()
  return (state) => {
    const parts = Object.entries(state).map(([key, part]) => (key === "history" ? null : idOf(part)))
    invariant(!parts.includes(0), "a state is plain data")
    const key = parts.join()
    if (!numbers.has(key)) numbers.set(key, numbers.size)
    return numbers.get(key) as number
  }
}

/**
 * The model as a deterministic automaton: each of its states is the set of states that the model can be in after the
 * same observations.
 */
function determinise(graph: (state: number) => readonly Edge[]): TraceAutomaton {
  const sets: (readonly number[])[] = []
  const numbers = new Map<string, number>()
  const memo = new Map<string, number | null>()
  const numberOf = (from: Iterable<number>): number => {
    const members = [...followHiddenSteps(graph, from)].sort((a, b) => a - b)
    const text = members.join(" ")
    const number = numbers.get(text) ?? sets.length
    numbers.set(text, number)
    sets[number] ??= members
    return number
  }
  const after = (set: number, label: string): number | null => {
    const key = `${set} ${label}`
    const known = memo.get(key)
    if (known !== undefined) return known
    const targets = (sets[set] ?? []).flatMap((state) =>
      graph(state).flatMap((edge) => (edge.label === label ? [edge.to] : [])),
    )
    const next = targets.length === 0 ? null : numberOf(targets)
    memo.set(key, next)
    return next
  }
  return { start: numberOf([0]), after }
}

/** All states that can be reached from some states without an observation. */
function followHiddenSteps(graph: (state: number) => readonly Edge[], from: Iterable<number>): ReadonlySet<number> {
  const reached = new Set(from)
  for (const state of reached) for (const { to, label } of graph(state)) if (label === null) reached.add(to)
  return reached
}

function collectLabels(
  found: readonly { readonly parent: number; readonly label: string | null }[],
  at: number,
): string[] {
  const labels: string[] = []
  for (let one = found[at]; one !== undefined; one = found[one.parent])
    if (one.label !== null) labels.unshift(one.label)
  return labels
}
