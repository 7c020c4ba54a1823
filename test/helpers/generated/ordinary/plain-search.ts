// The oracle for sketches: a breadth-first search without any engine code. An effect changes a deep copy of the state. Two states
// are the same only if their JSON texts are, so the order of keys counts, and so does whether a record is the constant `blank`.

import { blank, type Claim, type Move, type Sketch } from "./sketch.ts"

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null

/** A deep copy in which no object occurs twice. `originals` learns what each new object is a copy of. */
function copy<T>(value: T, originals?: Map<unknown, unknown>): T {
  if (!isObject(value) || value === (blank as object)) return value
  const made = (Array.isArray(value) ? [] : {}) as T
  for (const key of Object.keys(value) as (keyof T)[]) made[key] = copy(value[key], originals)
  originals?.set(made, value)
  return made
}

const exactText = (state: object): string =>
  JSON.stringify(state) + Object.values(state).map((value) => (value === blank ? "=" : ""))

/** A text that ignores the order of keys, with each string replaced by its entry in `renamed`. */
function sortedText(value: unknown, renamed: ReadonlyMap<unknown, string>): string {
  if (!isObject(value)) return JSON.stringify(renamed.get(value) ?? value)
  if (Array.isArray(value)) return `[${value.map((item) => sortedText(item, renamed))}]`
  const fields = Object.entries(value).map(([key, part]) => `${renamed.get(key) ?? key}:${sortedText(part, renamed)}`)
  return `{${fields.sort()}}`
}

const orders = (names: readonly string[]): string[][] =>
  names.length === 0 ? [[]] : names.flatMap((name, at) => orders(names.toSpliced(at, 1)).map((rest) => [name, ...rest]))

/** How many of the states differ by more than the order of keys and a permutation of the members. */
export function countClasses(states: readonly object[], symmetry?: Sketch<object>["symmetry"]): number {
  const { members = [], sets = [] } = symmetry ?? {}
  const renamings = orders(members).map((order) => new Map(order.map((name, at) => [members[at], name])))
  const textOf = (state: object, renamed: ReadonlyMap<unknown, string>): string =>
    Object.entries(state)
      .map(([key, value]) =>
        sets.includes(key)
          ? `${key}:${value.map((item: unknown) => sortedText(item, renamed)).sort()}`
          : `${key}:${sortedText(value, renamed)}`,
      )
      .sort()
      .join(";")
  return new Set(states.map((state) => renamings.map((renamed) => textOf(state, renamed)).sort()[0])).size
}

function enabledChoices<S>({ choices, guard }: Move<S>, state: S): readonly unknown[] {
  const all = typeof choices === "function" ? choices(state) : choices
  return all.filter((choice) => guard(state, choice as never))
}

function take<S>({ effects, returnsState }: Move<S>, state: S, choice: unknown): S {
  const originals = new Map<unknown, unknown>()
  const draft = copy(state, originals)
  const snapshots = {
    original: <T>(value: T) => (originals.get(value) ?? value) as T,
    current: <T>(value: T) => copy(value),
  }
  const results = effects.map((effect) => effect(draft, choice as never, snapshots))
  return returnsState ? (results[0] as S) : draft
}

/** Whether a claim is violated in a state, or by the step to it. The initial state has no `before`. */
export function isViolated<S>(claim: Claim<S>, state: S, before?: S): boolean {
  if (!claim.when(state)) return false
  if (claim.kind === "always") return claim.bad(state)
  if (claim.kind === "alwaysNext") return before !== undefined && claim.bad(before, state)
  return claim.each(state).some((item) => claim.bad(state, item as never))
}

export interface Path {
  readonly length: number
  /** How likely a walk is to take this path, if it picks each enabled step equally often. */
  readonly chance: number
}

export interface PlainGraph<S> {
  readonly states: readonly S[]
  /** Every step, as the end of a shortest path, in the order of their lengths. */
  readonly steps: readonly (Path & { readonly before: S; readonly after: S })[]
}

/** Visits all reachable states. Returns undefined if there are more than `statesMax`. */
export function plainSearch<S extends object>(
  { initial, moves }: Sketch<S>,
  statesMax: number,
): PlainGraph<S> | undefined {
  const seen = new Map([[exactText(initial), { state: initial, length: 0, chance: 1 }]])
  const steps: PlainGraph<S>["steps"][number][] = []
  for (const { state, length, chance } of seen.values()) {
    const successors = moves.flatMap((one) => enabledChoices(one, state).map((choice) => take(one, state, choice)))
    const path = { length: length + 1, chance: chance / successors.length }
    for (const after of successors) {
      steps.push({ before: state, after, ...path })
      const text = exactText(after)
      if (!seen.has(text)) seen.set(text, { state: after, ...path })
    }
    if (seen.size > statesMax) return undefined
  }
  return { states: Array.from(seen.values(), ({ state }) => state), steps }
}

/** A shortest counterexample to a claim that holds initially. */
export const findViolation = <S>({ steps }: PlainGraph<S>, claim: Claim<S>): Path | undefined =>
  steps.find(({ before, after }) => isViolated(claim, after, before))

/** Whether each of the steps is possible in turn, and the last one violates the claim. */
export function isCounterexample<S extends object>(
  { initial, moves, claim }: Sketch<S>,
  steps: readonly { readonly action: string; readonly choice: unknown }[],
): boolean {
  let before: S | undefined
  let state = initial
  for (const { action, choice } of steps) {
    const taken = moves.find((_, at) => action === `Move${at}`)
    if (taken === undefined) return false
    const same = enabledChoices(taken, state).find((one) => countClasses([[one], [choice]]) === 1)
    if (same === undefined) return false
    before = state
    state = take(taken, state, same)
  }
  return isViolated(claim, state, before)
}
