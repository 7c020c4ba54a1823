// The judge of the decision diagram. It compares each result with a search that runs the model's plain code on whole states.

import { exemptOutside, isOutside, stopOutside } from "../../src/engine/constraint.ts"
import { toCanonicalJson } from "../../src/engine/data.ts"
import { type DiagramOptions, DiagramSearch } from "../../src/engine/diagram/diagram-search.ts"
import { action, alwaysNext, type ExhaustiveReport, type Model, type Property } from "../../src/engine/index.ts"
import { countRoots } from "../../src/engine/initial-states.ts"
import { isViolatedOrReached, newPropertyChecker } from "../../src/engine/property-checker.ts"
import { enabledSteps, initialState, take } from "../../src/engine/walk.ts"

import { buildManyParts } from "./generated/many-parts.ts"

/** Runs a diagram to its end, with a pause after ever longer slices. */
export function prove<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: DiagramOptions = {},
): ExhaustiveReport {
  const search = new DiagramSearch(model as Model<object>, properties as readonly Property<object>[], options)
  for (let slice = 2; slice < 2 ** 24; slice *= 1.3) {
    let left = slice
    const report = search.advance(() => left-- < 0)
    if (report !== undefined) return report
    if (search.givenUp !== undefined) throw new Error(search.givenUp)
  }
  throw new Error("the diagram does not end")
}

/** The figures, and the names of the properties that are violated or reached. */
function searchPlainly<S extends object>(given: Model<S>, properties: readonly Property<S>[]) {
  const model = stopOutside(given)
  const judged = exemptOutside(given, properties)
  const checker = newPropertyChecker(judged)
  const states = new Map([[toCanonicalJson(initialState(model)), initialState(model)]])
  const found = new Set<string>()
  let generated = 1
  for (const state of states.values()) {
    const steps = enabledSteps(model, state)
    const moves = steps.map((step) => [take(state, step), step] as const)
    for (const [after] of moves) states.set(toCanonicalJson(after), after)
    generated += steps.length
    const isFound = (one: Property<S>): boolean =>
      one.kind === "always"
        ? one.broken(state) !== null
        : one.kind === "alwaysNext" || one.kind === "sometimes"
          ? moves.some(([after, step]) => isViolatedOrReached(one, state, after, step))
          : checker.isStuck(steps, state)
    for (const one of judged) if (!found.has(one.name) && isFound(one)) found.add(one.name)
  }
  const distinct = [...states.values()].filter((state) => !isOutside(given, state)).length
  return { found, states: { distinct: distinct - countRoots(model), generated: generated - countRoots(model) } }
}

/** Each has a level of its own, or the order is derived. Caches are tiny, little is known at first, and no audit helps. */
export const harshOptions = (seed: number): DiagramOptions => ({
  nameLevel: [
    undefined,
    (path: readonly string[]) => path.join(),
    (path: readonly string[]) => path.toReversed().join(),
  ][seed % 3],
  sizes: {
    walks: [0, 1, 1, 5][seed % 4] as number,
    cacheBitsMin: 4,
    cacheBitsMax: seed % 5 === 0 ? 6 : 12,
    collectAt: seed % 2 === 0 ? 8_000 : 2 ** 30,
    interval: 7,
    firstCheck: 50,
    workPerRun: Number.POSITIVE_INFINITY,
    goalRuns: 0,
    backwardHeadStart: seed % 7 < 3 ? Number.NEGATIVE_INFINITY : 20,
    auditedStates: 0,
  },
})

/** What the diagram gets wrong about a model. Each violated property has a search of its own, since that ends a search. */
export function listDifferences<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: DiagramOptions,
): readonly string[] {
  const { found, states } = searchPlainly(model, properties)
  const violated = properties.filter(({ name, kind }) => found.has(name) && kind !== "sometimes")
  const others = properties.filter((one) => !violated.includes(one))
  const unshrunk = { ...options, shouldStop: () => true }
  const proof = prove(model, others, unshrunk)
  const isRight = ({ name, kind, verdict }: ExhaustiveReport["properties"][number]): boolean =>
    kind === "sometimes" ? (verdict === "reached") === found.has(name) : verdict.startsWith("holds")
  return [
    ...(JSON.stringify(proof.states) === JSON.stringify(states) ? [] : [`${JSON.stringify([proof.states, states])}`]),
    ...proof.properties.filter((one) => !isRight(one)).map(({ name, verdict }) => `${name} is ${verdict}`),
    ...violated
      .filter((one) => prove(model, [one], unshrunk).violation?.property !== one.name)
      .map(({ name }) => `${name} is missed`),
  ]
}

/** The first of these seeds whose random model the diagram gets wrong, with the differences. */
export function findWrongModel(from: number, to: number): string | undefined {
  for (let seed = from; seed < to; seed += 1) {
    const { model, properties } = buildManyParts(seed)
    try {
      const differences = listDifferences(model, properties, harshOptions(seed))
      if (differences.length > 0) return `model ${seed}: ${differences.join("; ")}`
    } catch (error) {
      return `model ${seed}: ${error}`
    }
  }
  return undefined
}

/**
 * Two properties that read the same, of which only the second is violated. They need so many contexts that collections come
 * during the checks. So a number that stood for the first comes to stand for the second, which random models hardly ever show.
 */
export function findWrongTwin(): string | undefined {
  type Counters = Record<"a" | "b" | "c" | "d", number>
  const count = (name: keyof Counters, most: number) =>
    action<Counters>(name, {
      kind: "protocol",
      guard: (state) => state[name] < most,
      effect: (state) => void Object.assign(state, { [name]: state[name] + 1 }),
    })
  const actions = [count("a", 15), count("b", 1), count("c", 15), count("d", 15)]
  const model = { name: "twins", initial: { a: 0, b: 0, c: 0, d: 0 }, actions }
  const twins = [46, 45].map((sum) =>
    alwaysNext<Counters>({
      name: `not-at-${sum}`,
      says: `b does not change while the sum of the others is ${sum}`,
      broken: (was, is) => (was.b !== is.b && was.a + was.c + was.d === sum ? {} : null),
    }),
  )
  const { nameLevel, sizes } = harshOptions(4)
  const late = { ...sizes, walks: 100, firstCheck: 2 ** 30, cacheBitsMax: 8 }
  const { verdict } = prove(model, twins, { nameLevel, sizes: late, shouldStop: () => true })
  return verdict === "violated" ? undefined : `model twins: it ${verdict}`
}
