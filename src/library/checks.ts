import type fc from "fast-check"
import { checkProperties } from "../engine/check-model.ts"
import type {
  ExhaustiveOptions,
  ExhaustiveReport,
  ExploreOptions,
  Model,
  Property,
  RandomReport,
  Report,
  Run,
  RunOptions,
  Sometimes,
  Step,
} from "../engine/index.ts"
import * as engine from "../engine/index.ts"
import { parentNameOf } from "../engine/named-properties.ts"
import { checkChoicesOf } from "../engine/sampling/choice-identity.ts"
import { customOrigin, originOf } from "../formats/spec/model-origin.ts"
import { storyText } from "../formats/trace/story-text.ts"
import {
  type Doubt,
  decideVerdict,
  doubtUnexercised,
  exerciseAdvice,
  findIdleSettings,
  findUnexercised,
} from "../search/doubts.ts"
import { formatBuild } from "../support/build-id.ts"
import { QuorateError } from "../support/errors.ts"
import { checkOptionNames } from "../support/known-options.ts"
import { formatSuggestion } from "../support/nearest.ts"
import { formatCount } from "../support/text.ts"
import { selectNamed } from "./named-properties.ts"
import { assertModelOptions, exhaustiveOptions, exploreOptions } from "./option-names.ts"
import { warnOfOtherFastCheck } from "./other-fast-check.ts"
import { createRunTrace, saveFailure, type TraceDirOption } from "./traces.ts"
import { assertTrusted } from "./trust.ts"
import type { TypedModel, WithSteps } from "./types.ts"

/**
 * Checks a model with random runs, and shrinks the first violation. The same model, properties and options always give the same
 * report, unless `shouldStop` ends it early.
 * @example const { verdict, violation } = explore(model, [invariant], { runs: 500, seed: 7 })
 */
export function explore<S extends object, T extends Step = Step>(
  model: TypedModel<S, T>,
  properties: readonly Property<S>[],
  options: ExploreOptions = {},
): WithSteps<Doubted<RandomReport>, T> {
  checkOptionNames("explore", options, exploreOptions)
  checkProperties(properties)
  // The runs are split among threads (`crew`) or shards, so this thread cannot tell what all of them have exercised.
  const isShared = options.crew ?? options.shard ?? options.tallies
  const named = isShared ? [] : selectNamed(model, properties).map(({ name }) => name)
  const report = engine.explore(model, engine.demandSituations(properties, named), options)
  const unexercised = findUnexercised(properties, report.properties, report.verdict === "passed" ? named : [])
  const judged = isShared ? report : applyDoubts(report, [...unexercised, ...findModelDoubts(model)])
  engine.compareSampleOfRuns(model, properties, report)
  return judged as WithSteps<Doubted<RandomReport>, T>
}

/**
 * Visits every reachable state, breadth first, so the first counterexample is a shortest one. Step properties are checked on
 * every step, and `afterHealing` on every fair run from every state.
 * @example const { verdict, violation } = exhaustive(model, [invariant], { depth: 20 })
 */
export function exhaustive<S extends object, T extends Step = Step>(
  model: TypedModel<S, T>,
  properties: readonly Property<S>[],
  options: ExhaustiveOptions = {},
): WithSteps<Doubted<ExhaustiveReport>, T> {
  const { sample = true } = checkOptionNames("exhaustive", options, exhaustiveOptions)
  const report = engine.exhaustive(model, properties, { ...options, sample })
  const named = report.verdict === "holds" || report.verdict === "holds-to-bound" ? selectNamed(model, properties) : []
  const unexercised = new engine.SituationWatch(named).search(model, options).listUnexercised()
  const doubts = doubtUnexercised(named, unexercised, exerciseAdvice.states)
  return applyDoubts(report, [...doubts, ...(options.crew ? [] : findModelDoubts(model))]) as WithSteps<
    Doubted<ExhaustiveReport>,
    T
  >
}

/** Runs a further thread of `exhaustive` until the search ends. If this thread fails, the first one throws its error. */
export const joinSearch: typeof engine.joinSearch = (model, properties, options, memory, thread) =>
  engine.joinSearch(
    model,
    properties,
    checkOptionNames("joinSearch", options, { ...exhaustiveOptions, heap: true }),
    memory,
    thread,
  )

/**
 * Checks a model with random runs inside a test. On a violation, it throws with the timeline of the shrunk counterexample and the
 * parameters that reproduce it. It also throws if nothing was checked; use `explore` for goals. Accepts fast-check's parameters.
 * `numRuns` is 1,000 by default.
 * @example test("the invariant holds", () => assertModel(model, [invariant], { numRuns: 500, traceDir: "traces" }))
 */
export function assertModel<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: fc.Parameters<[Run]> & RunOptions & TraceDirOption = {},
): void {
  const { traceDir, ...parameters } = checkOptionNames("assertModel", options, assertModelOptions)
  if (traceDir !== undefined && parameters.reporter !== undefined)
    throw new QuorateError("USAGE", "assertModel: traceDir has no effect with your own reporter. Remove one of them")
  warnOfOtherFastCheck()
  const origin = { ...(originOf(model) ?? customOrigin(model)), model, properties }
  checkProperties(properties)
  if (properties.every(({ kind }) => kind === "sometimes")) assertTrusted("assertModel", [{ kind: "noProperty" }])
  const { watched, listDoubts } = watchProperties(properties, selectNamed(model, properties))
  const counts = engine.assertModel(model, watched, parameters, (violation, seed, again) => {
    checkChoicesOf(model, violation)
    return [
      `After ${formatCount(violation.steps.length, "step")}:`,
      storyText(model, violation),
      ...saveFailure(traceDir, () => createRunTrace(origin, violation, seed)),
      `${again} (${formatBuild()})`,
    ]
  })
  // With a reporter, a run may have failed without an error.
  if (parameters.reporter !== undefined) return
  assertTrusted("assertModel", [...listDoubts(), ...findModelDoubts(model)])
  engine.compareSampleOfRuns(model, properties, counts)
}

/** Copies of some properties that note whether they were evaluated, and the `named` ones whether they were exercised. Only some runs check liveness. */
function watchProperties<S extends object>(
  properties: readonly Property<S>[],
  named: readonly Property<S>[],
): { readonly watched: readonly Property<S>[]; listDoubts(): readonly Doubt[] } {
  const seen = new Set<string>()
  const situations = new engine.SituationWatch(named)
  const observe = <P extends Property<S>>(one: P): P => {
    const { exercisedBy, ...rest } = one
    if (exercisedBy === undefined) return one
    return (named.includes(one) ? { ...rest, exercisedBy: situations.observe(exercisedBy as Sometimes<S>) } : rest) as P
  }
  // A goal of the list can be the situation of another property too.
  const isSituation = ({ name }: Property<S>): boolean => named.some((one) => one.exercisedBy?.name === name)
  const watched = properties.map(observe).map((one): Property<S> => {
    if (one.kind === "sometimes" && isSituation(one)) return situations.observe(one)
    if (one.kind !== "afterHealing") return one
    return { ...one, broken: (settled: S) => seen.add(one.name) && one.broken(settled) }
  })
  function listDoubts(): readonly Doubt[] {
    const unread = properties.filter(({ kind, name }) => kind === "afterHealing" && !seen.has(name))
    return [
      ...unread.map(({ name }): Doubt => ({ kind: "unreadProperty", name })),
      ...doubtUnexercised(named, situations.listUnexercised(), exerciseAdvice.runs),
    ]
  }
  return { watched, listDoubts }
}

/** A replaced rule that has always decided as the original does in this thread, or a wrong rule that no step can use. */
export function findModelDoubts(model: object): readonly Doubt[] {
  const origin = originOf(model)
  const usage = origin?.system.extension?.usage ?? {}
  const idle = Object.keys(usage).filter((name) => usage[name]?.differences === 0)
  return [
    ...idle.map((name): Doubt => ({ kind: "idleRule", name })),
    ...(origin === undefined ? [] : findIdleSettings(origin.system, origin.config)),
  ]
}

/** A report without a violation is `undecided` if it has doubts. */
type Doubted<R> = R & { readonly doubts?: readonly Doubt[] }

const applyDoubts = <R extends Report>(report: R, doubts: readonly Doubt[]): R =>
  doubts.length === 0 || report.verdict === "violated"
    ? report
    : { ...report, verdict: decideVerdict(report.verdict, doubts), doubts }

/**
 * Selects properties by name, as `--property` does. The name of a parent property selects all its parts.
 * @example propertiesNamed(kafkaProperties, ["cluster-heals"])
 */
export function propertiesNamed<S>(properties: readonly Property<S>[], names: readonly string[]): Property<S>[] {
  const valid = new Set(properties.flatMap((one) => [one.name, parentNameOf(one) ?? one.name]))
  const unknown = names.find((name) => !valid.has(name))
  if (unknown === undefined) return engine.propertiesNamed(properties, names)
  throw new QuorateError(
    "UNKNOWN_PROPERTY",
    `propertiesNamed: expected a known property, found ${unknown}${formatSuggestion(unknown, valid)}`,
  )
}
