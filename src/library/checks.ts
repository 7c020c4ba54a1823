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
  Step,
} from "../engine/index.ts"
import * as engine from "../engine/index.ts"
import { parentNameOf } from "../engine/named-properties.ts"
import { checkChoicesOf } from "../engine/sampling/choice-identity.ts"
import { customOrigin, originOf } from "../formats/spec/model-origin.ts"
import { storyText } from "../formats/trace/story-text.ts"
import { QuorateError } from "../support/errors.ts"
import { checkOptionNames } from "../support/known-options.ts"
import { formatSuggestion } from "../support/nearest.ts"
import { formatCount } from "../support/text.ts"
import { assertModelOptions, exhaustiveOptions, exploreOptions, runOptions } from "./option-names.ts"
import { warnOfOtherFastCheck } from "./other-fast-check.ts"
import { createRunTrace, saveFailure, type TraceDirOption } from "./traces.ts"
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
): WithSteps<RandomReport, T> {
  const report = engine.explore(model, properties, checkOptionNames("explore", options, exploreOptions))
  const isShared = options.crew ?? options.shard ?? options.tallies
  const judged = isShared ? report : undecidedIfIdle(model, report)
  engine.compareSampleOfRuns(model, properties, report)
  return judged as WithSteps<RandomReport, T>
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
): WithSteps<ExhaustiveReport, T> {
  const { sample = true } = checkOptionNames("exhaustive", options, exhaustiveOptions)
  const report = engine.exhaustive(model, properties, { ...options, sample })
  return (options.crew ? report : undecidedIfIdle(model, report)) as WithSteps<ExhaustiveReport, T>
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
 * A fast-check arbitrary of random runs. A run ends where it violates one of `properties`, and then has a `violation` and shrinks
 * to a short trace of it. Any other run shrinks by removing steps.
 * @example fc.assert(fc.property(modelRun(model), ({ steps }) => runOnImplementation(steps)))
 */
export function modelRun<S extends object, T extends Step = Step>(
  model: TypedModel<S, T>,
  properties: readonly Property<S>[] = [],
  options: RunOptions = {},
): ModelRuns<TypedRun<T>> {
  const runs = engine.modelRun(model, properties, checkOptionNames("modelRun", options, runOptions), (run) =>
    formatRun(model, run),
  )
  return runs as unknown as ModelRuns<TypedRun<T>>
}

type ModelRuns<R> = fc.Arbitrary<R> & {
  /** Checks the steps of a saved run against this model, for fast-check's `examples`. Throws if one of them is not possible. */
  example(saved: { readonly steps: readonly Step[] }): R
}

/** The timeline of a violation, and the steps as they can be saved. */
function formatRun<S extends object>(model: Model<S>, { steps, violation }: Run): string {
  const saved = JSON.stringify({ steps })
  if (violation === undefined) return saved
  return [
    "",
    `Property ${violation.property} is violated:`,
    storyText(model, violation),
    `For example(): ${saved}`,
    "",
  ].join("\n")
}

type TypedRun<T extends Step> = WithSteps<{ readonly steps: readonly T[] }, T>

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
  // Only some runs check liveness.
  const unevaluated = new Set(properties.filter((one) => one.kind === "afterHealing"))
  const watched = properties.map((one): Property<S> => {
    if (one.kind !== "afterHealing") return one
    return {
      ...one,
      broken(settled: S) {
        unevaluated.delete(one)
        return one.broken(settled)
      },
    }
  })
  const counts = engine.assertModel(model, watched, parameters, (violation, seed) => {
    checkChoicesOf(model, violation)
    return [
      `After ${formatCount(violation.steps.length, "step")}:`,
      storyText(model, violation),
      ...saveFailure(traceDir, () => createRunTrace(origin, violation, seed)),
    ]
  })
  // With a reporter, a run may have failed without an error.
  if (parameters.reporter !== undefined) return
  const [missed] = unevaluated
  if (missed !== undefined)
    throw new QuorateError("USAGE", `assertModel never evaluated ${missed.name}. Raise numRuns, or pass healEvery: 1`)
  const idleRules = findIdleRules(model)
  if (idleRules.length > 0) throw idleRulesError("assertModel", idleRules)
  engine.compareSampleOfRuns(model, properties, counts)
}

/** The replaced rules that have always decided as the original does, in this thread. */
function findIdleRules(model: object): readonly string[] {
  const usage = originOf(model)?.system.extension?.usage ?? {}
  return Object.keys(usage).filter((name) => usage[name]?.differences === 0)
}

const undecidedIfIdle = <R extends Report>(model: object, report: R): R =>
  report.violation === undefined && findIdleRules(model).length > 0 ? { ...report, verdict: "undecided" } : report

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

export const idleRulesError = (caller: string, names: readonly string[]): QuorateError =>
  new QuorateError(
    "USAGE",
    `${caller} is undecided: these rules never changed an outcome: ${names.join(", ")}. Allow the faults and the grain that they need, or make more runs`,
  )
