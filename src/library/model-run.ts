// Random runs of protocol steps as fast-check arbitraries: in one cluster, or in generated ones.

import type { Model, Property, Run, RunOptions, Step } from "../engine/index.ts"
import * as engine from "../engine/index.ts"
import { isPlainData } from "../engine/intern.ts"
import {
  type AnyArbitrary,
  createArbitrary,
  type Drawn,
  type PortableArbitrary,
  shrinksOf,
} from "../engine/random/portable-arbitrary.ts"
import { takeEnabledSteps } from "../engine/walk.ts"
import { originOf } from "../formats/spec/model-origin.ts"
import { runText, storyText } from "../formats/trace/story-text.ts"
import { type Doubt, describeDoubt, doubtUnexercised, exerciseAdvice } from "../search/doubts.ts"
import { cached } from "../support/collections.ts"
import { QuorateError } from "../support/errors.ts"
import { checkOptionNames } from "../support/known-options.ts"
import { findModelDoubts } from "./checks.ts"
import { selectNamed } from "./named-properties.ts"
import { runOptions } from "./option-names.ts"
import { assertTrusted } from "./trust.ts"
import type { TypedModel, TypedScenario, WithSteps } from "./types.ts"

type TypedRun<T extends Step> = WithSteps<{ readonly steps: readonly T[] }, T>

type ModelRuns<R> = PortableArbitrary<R> & {
  /** Checks the steps of a saved run against this model, for fast-check's `examples`. Throws if one of them is not possible. */
  example(saved: { readonly steps: readonly Step[] }): R
}

type RunScenario<S extends object, T extends Step = Step> = Pick<TypedScenario<S, T>, "model" | "properties">

/**
 * A fast-check arbitrary of random runs. A run ends where it violates a property, and then has a `violation` and shrinks to a
 * short trace of it. Any other run shrinks by removing steps. It throws if its runs could check nothing.
 * @example await fc.assert(fc.property(modelRun(scenario), ({ violation }) => violation === undefined))
 */
export function modelRun<S extends object, T extends Step = Step>(
  model: TypedModel<S, T>,
  properties?: readonly Property<S>[],
  options?: RunOptions,
): ModelRuns<TypedRun<T>>
export function modelRun<S extends object, T extends Step = Step>(
  scenario: RunScenario<S, T>,
  options?: RunOptions,
): ModelRuns<TypedRun<T>>
export function modelRun<S extends object>(
  given: Model<S> | RunScenario<S>,
  second?: readonly Property<S>[] | RunOptions,
  third?: RunOptions,
): unknown {
  if (typeof (given as Partial<RunScenario<S>> | undefined)?.model === "string")
    throw new QuorateError(
      "USAGE",
      "modelRun: expected a scenario or a model, found a setup. Pass it to assertScenario or clusterRuns, or build a scenario with defineScenario",
    )
  if (isScenario(given)) return runsOfScenario("modelRun", given, second as RunOptions | undefined, true)
  const properties = second as readonly Property<S>[] | undefined
  const runs = createRuns("modelRun", given, properties ?? [], third)
  assertTrusted("modelRun", probeSituations(given, properties ?? [], third))
  // These are only warnings, because such suites passed in 0.5.0, and because a suite may use only the steps, to drive an
  // implementation.
  const own = properties === undefined ? (originOf(given)?.system.extension?.properties ?? []) : []
  const warnings = [
    ...own.map(({ name }) => `it does not check ${name}. Pass the scenario instead of its model`),
    ...findEarlyDoubts(given).map(describeDoubt),
  ]
  for (const text of warnings) process.emitWarning(`modelRun: ${text}`, { code: "QUORATE_EMPTY_PASS" })
  return runs
}

const isScenario = <S extends object>(given: Model<S> | RunScenario<S>): given is RunScenario<S> =>
  typeof given === "object" && given !== null && "model" in given && !("actions" in given)

/**
 * With `probes`, it first makes trial runs, and throws if they never call a replaced rule or exercise a named property.
 * `scenarioRuns` does without, because it calls this for each generated configuration.
 */
function runsOfScenario<S extends object>(
  caller: string,
  { model, properties }: RunScenario<S>,
  options: RunOptions | undefined,
  probes: boolean,
): ModelRuns<Run> {
  const goal = originOf(model)?.system.extension?.properties.find(({ kind }) => kind === "sometimes")
  if (goal !== undefined)
    throw new QuorateError(
      "USAGE",
      `${caller} cannot check the goal ${goal.name}, because it sees one run at a time. Use assertScenario`,
    )
  if (properties.length === 0) assertTrusted(caller, [{ kind: "noProperty" }])
  const runs = createRuns(caller, model, properties, options)
  if (probes) assertTrusted(caller, [...findEarlyDoubts(model), ...probeSituations(model, properties, options)])
  return runs
}

function createRuns<S extends object>(
  caller: string,
  model: Model<S>,
  properties: readonly Property<S>[],
  options: RunOptions = {},
): ModelRuns<Run> {
  const format = (run: Run): string => formatRun(model, properties, run)
  const runs = engine.modelRun(model, properties, checkOptionNames(caller, options, runOptions), format)
  const hasOnlyGoals = properties.length > 0 && properties.every(({ kind }) => kind === "sometimes")
  const hasStep = engine.enabledSteps(model, engine.initialState(model)).length > 0
  assertTrusted(caller, [
    ...(hasOnlyGoals ? [{ kind: "noProperty" } as const] : []),
    ...(hasStep ? [] : [{ kind: "noStep" } as const]),
  ])
  return runs as unknown as ModelRuns<Run>
}

/** A rule that so many runs have never called needs another scenario. */
const probeRuns = 100

/**
 * The doubts that can be known before the first run. An arbitrary never learns which run is the last, so it cannot
 * judge afterwards. Trial runs show instead whether each replaced rule is called at all.
 */
function findEarlyDoubts<S extends object>(model: Model<S>): readonly Doubt[] {
  const usage = originOf(model)?.system.extension?.usage ?? {}
  const isUncalled = (name: string): boolean => usage[name]?.calls === 0
  const shouldStop = (): boolean => !Object.keys(usage).some(isUncalled)
  if (!shouldStop()) engine.explore(model, [], { runs: probeRuns, seed: 1, shouldStop })
  return findModelDoubts(model).filter((doubt) => doubt.kind !== "idleRule" || isUncalled(doubt.name))
}

/** A situation that so many runs have not had needs another scenario. That is ten times the default of fast-check. */
const situationRuns = 1_000

/** The named properties that runs with these options do not exercise. */
function probeSituations<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: RunOptions | undefined,
): readonly Doubt[] {
  const named = selectNamed(model, properties)
  const watch = new engine.SituationWatch(named).probe(model, { ...options, runs: situationRuns })
  return doubtUnexercised(named, watch.listUnexercised(), exerciseAdvice.states)
}

/** The timeline, and the steps as they can be saved. */
function formatRun<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  { steps, violation }: Run,
): string {
  const says = properties.find(({ name }) => name === violation?.property)?.says
  const timeline =
    violation === undefined
      ? [runText(model, steps)]
      : [`Property ${violation.property} is violated: ${says}`, storyText(model, violation)]
  return ["", ...timeline, `To keep this run, pass it to example(): ${JSON.stringify({ steps })}`, ""].join("\n")
}

/** A run of `scenarioRuns`, with the configuration that it has run in. */
export interface ScenarioRun<Config, Scenario, T extends Step = Step> {
  readonly config: Config
  readonly scenario: Scenario
  readonly run: TypedRun<T>
}

/** Runs that look for the same violation in a smaller configuration, if its steps are impossible there. */
const searchRuns = 100

/**
 * A fast-check arbitrary of runs in generated configurations, with races between protocol steps. Both shrink. With
 * `configs.chain(…)` a configuration would hardly shrink, because fast-check tries only one random run in each smaller one.
 * @example scenarioRuns(fc.integer({ min: 2, max: 5 }), (brokers) => defineScenario({ model: "kraft", config: { kafka: { brokers } } }))
 */
export function scenarioRuns<Config, S extends object, T extends Step = Step>(
  configs: AnyArbitrary<Config>,
  define: (config: Config) => TypedScenario<S, T>,
  options: RunOptions = {},
): PortableArbitrary<ScenarioRun<Config, TypedScenario<S, T>, T>> {
  type Value = ScenarioRun<Config, TypedScenario<S, T>, T>
  interface Context {
    readonly config: Drawn<Config, unknown>
    readonly runs: ModelRuns<Run>
    readonly run: Drawn<Run, unknown>
  }
  const defineOnce = rememberScenarios(define)
  function prepare(config: Drawn<Config, unknown>) {
    const scenario = defineOnce(config.value)
    const runs = runsOfScenario("scenarioRuns", scenario, options, false)
    const withRun = (run: Drawn<Run, unknown>): Drawn<Value, Context> => ({
      value: withoutScenarioText({ config: config.value, scenario, run: run.value as TypedRun<T> }),
      context: { config, runs, run },
    })
    return { scenario, runs, withRun }
  }
  function* smaller({ value, context }: Drawn<Value, Context>): IterableIterator<Drawn<Value, Context>> {
    const { config, runs, run } = context
    // A run that `runAgain` has moved to this configuration has no context, and of its candidates only the shorter ones count. A
    // spread omits `scenario`, which is not enumerable, so each candidate names it again.
    for (const shorter of shrinksOf(runs, run))
      if (run.context !== undefined || shorter.value.steps.length < run.value.steps.length)
        yield {
          value: withoutScenarioText({ ...value, scenario: value.scenario, run: shorter.value as TypedRun<T> }),
          context: { ...context, run: shorter },
        }
    for (const less of shrinksOf(configs, config)) {
      const next = prepare(less)
      const again = runAgain(next.scenario, next.runs, run.value, options)
      if (again !== undefined) yield next.withRun({ value: again, context: undefined })
    }
  }
  return createArbitrary((random, bias) => {
    const { runs, withRun } = prepare(configs.generate(random, bias))
    return withRun(runs.generate(random, bias))
  }, smaller)
}

/** The limit of the cache, because each scenario keeps a model in memory. */
const scenariosKept = 32

/** Most arbitraries give a few configurations again and again, and building a scenario takes longer than a run in it. */
function rememberScenarios<Config, Built>(define: (config: Config) => Built): (config: Config) => Built {
  const known = new Map<string, Built>()
  return (config) => {
    if (!isPlainData(config)) return define(config)
    if (known.size > scenariosKept) known.clear()
    return cached(known, JSON.stringify(config), () => define(config))
  }
}

/** Makes the field `scenario` non-enumerable, because fast-check would otherwise print all of it with a counterexample. */
const withoutScenarioText = <T extends object>(value: T): T =>
  Object.defineProperty(value, "scenario", { enumerable: false })

/** The same run in another configuration: its steps as far as they are possible, or else another run with its violation. */
function runAgain<S extends object>(
  { model, properties }: RunScenario<S>,
  runs: ModelRuns<Run>,
  { steps, violation }: Run,
  options: RunOptions,
): Run | undefined {
  const again = runs.example({ steps: takeEnabledSteps(model, steps) })
  if (again.violation?.property === violation?.property) return again
  const wanted = properties.filter(({ name }) => name === violation?.property)
  if (wanted.length === 0) return undefined
  const found = engine.explore(model, wanted, { ...options, runs: searchRuns, seed: 1 }).violation
  return found && runs.example(found)
}
