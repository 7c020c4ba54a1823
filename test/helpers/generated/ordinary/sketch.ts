// A sketch is a generated model and one property, made of idioms: closures in ordinary JavaScript. It uses no engine code, so the
// library and the plain search can both run it. Every idiom is defined for every reachable state of its family.

import type { Model } from "../../../../src/index.ts"

export type Snapshot = <T>(value: T) => T

/** `original` and `current`, as the library or the plain search implements them. */
export interface Snapshots {
  readonly original: Snapshot
  readonly current: Snapshot
}

export type Condition<S> = (s: S) => boolean
export type Guard<S, C> = (s: S, c: C) => boolean
export type Effect<S, C> = (s: S, c: C, snapshots: Snapshots) => unknown

/** An action. Its effects run in order. If `returnsState` is set, the only effect returns the next state and changes nothing. */
export interface Move<S, C = never> {
  readonly choices: readonly unknown[] | ((s: S) => readonly unknown[])
  readonly guard: Guard<S, C>
  readonly effects: readonly Effect<S, C>[]
  readonly returnsState?: true
}

/** A property. It is violated where `when` and the other function are both true. */
export type Claim<S> = { readonly when: Condition<S> } & (
  | { readonly kind: "always"; readonly bad: Condition<S> }
  | { readonly kind: "alwaysNext"; readonly bad: (before: S, after: S) => boolean }
  | { readonly kind: "alwaysForEach"; readonly each: (s: S) => readonly unknown[]; readonly bad: Guard<S, never> }
)

export interface Sketch<S extends object> {
  readonly initial: S
  /** Set where the library gets so many initial states, which differ in a key that nothing reads. */
  readonly startCount?: number
  readonly moves: readonly Move<S>[]
  readonly claim: Claim<S>
  readonly components?: Model<S>["components"]
  readonly symmetry?: {
    /** No other string in a state equals one of these. */
    readonly members: readonly string[]
    readonly renaming: object
    /** The keys whose value is a set or a bag. */
    readonly sets: readonly string[]
  }
}

/** Moves, and a condition to use in the property. One of them breaks an assumption of the engines. */
export interface Flaw<S> {
  readonly moves: readonly Move<S>[]
  readonly bad: Condition<S>
}

/** The tables from which every family of models over one state type draws. */
export interface Idioms<S, C> {
  readonly choices: readonly Move<S>["choices"][]
  readonly guards: readonly Guard<S, C>[]
  readonly conditions: readonly Condition<S>[]
  readonly stepConditions: readonly ((before: S, after: S) => boolean)[]
  readonly splits: { readonly each: readonly string[]; readonly eachField: readonly string[] }
}

/** The one object whose identity a model may test. The plain search never copies it. */
export const blank = Object.freeze({ a: 0 })

/** A function of a part of a state, with a cache by identity. */
export function remembered<V extends object, T>(compute: (value: V) => T): (value: V) => T {
  const known = new WeakMap<V, T>()
  return (value) => {
    if (!known.has(value)) known.set(value, compute(value))
    return known.get(value) as T
  }
}

export const anyTime = (): boolean => true

/** Builds a move whose guard and effects agree on the type of the choices. */
export const move = <S, C>(
  choices: readonly C[] | ((s: S) => readonly C[]),
  guard: Guard<S, C>,
  ...effects: Effect<S, C>[]
): Move<S> => ({ choices, guard, effects })

/** Builds an `alwaysForEach` claim whose functions agree on the type of the items. */
export const forEach = <S, I>(each: (s: S) => readonly I[], bad: Guard<S, I>): Claim<S> => ({
  kind: "alwaysForEach",
  when: anyTime,
  each,
  bad,
})

function show(value: unknown): string {
  if (typeof value === "function") return String(value).replace(/\s+/g, " ")
  if (Array.isArray(value)) return `[${value.map(show).join(", ")}]`
  if (typeof value !== "object" || value === null) return JSON.stringify(value)
  if (value === blank) return "blank"
  const fields = Object.entries(value).map(([name, part]) => `${name}: ${show(part)}`)
  return `{ ${fields.join(", ")} }`
}

/** The source text of a sketch's idioms, for a failure's message. */
export function describeSketch<S extends object>({ moves, symmetry, ...rest }: Sketch<S>): string {
  const parts = Object.entries(rest).map(([name, part]) => `${name}: ${show(part)}`)
  const forms = Object.entries(symmetry?.renaming ?? {}).map(([key, how]) => `${key} by ${Object.keys(how).join("+")}`)
  if (symmetry) parts.push(`symmetry of ${show(symmetry.members)}: ${forms.join(", ")}`)
  const actions = moves.flatMap((one, at) => [
    `Move${at}`,
    ...Object.entries(one).map(([name, part]) => `  ${name}: ${show(part)}`),
  ])
  return ["", ...parts, ...actions, ""].join("\n")
}
