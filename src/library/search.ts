import { check } from "../commands/check/check.ts"
import type { CheckResult } from "../commands/check/outcome.ts"
import type { Property, Step } from "../engine/index.ts"
import { type AnyArbitrary, isArbitrary } from "../engine/random/portable-arbitrary.ts"
import type { RunSettings, Scenario } from "../formats/spec/scenario.ts"
import { storyText } from "../formats/trace/story-text.ts"
import { describeShortfall } from "../search/changed-rules.ts"
import { type Doubt, decideVerdict, formatShare } from "../search/doubts.ts"
import type { SearchOptions } from "../search/plan.ts"
import type { SearchReport } from "../search/report.ts"
import { formatBuild } from "../support/build-id.ts"
import { omitUndefined } from "../support/collections.ts"
import { QuorateError } from "../support/errors.ts"
import { checkOptionNames } from "../support/known-options.ts"
import { formatCount } from "../support/text.ts"
import { applyChanges, foreignProperties } from "./changed-scenario.ts"
import { searchOptions } from "./option-names.ts"
import { formatSetup, isSetup, sampleSetups, toScenario } from "./setup-scenario.ts"
import { type ClusterFilesSetup, readClusterFiles } from "./simulation/cluster-files.ts"
import type { SimulatedModel } from "./simulation/events.ts"
import { type SimulationSetup, sourceOf } from "./simulation/setup.ts"
import { saveFailure, type TraceDirOption, traceOf } from "./traces.ts"
import { assertTrusted } from "./trust.ts"
import type { StepOf, TypedScenario, WithSteps } from "./types.ts"

/** A scenario from `defineScenario` or `readScenario`, possibly with replaced fields. */
type GivenScenario<S extends object, T extends Step> = Omit<TypedScenario<S, T>, "properties" | "allProperties"> &
  Readonly<Record<"properties" | "allProperties", readonly Property<never>[]>>

/** The setup of a simulation, or an arbitrary of setups, as `clusterRuns` takes them. */
type GivenSetups<Name extends SimulatedModel> =
  | SimulationSetup<Name>
  | ClusterFilesSetup<Name>
  | AnyArbitrary<SimulationSetup<Name>>

interface ScenarioOptions extends SearchOptions {
  /** Another name for `runs`, as in fast-check and `assertRuns`. */
  readonly numRuns?: number | undefined
  /** For an arbitrary of setups: how many distinct ones are searched, each with all `runs`. By default 3. */
  readonly setups?: number | undefined
}

const scenarioOptions = { ...searchOptions, numRuns: true, setups: true } as const

/** Each search takes seconds to minutes. */
const usualSetups = 3

type ScenarioReport = SearchReport & {
  /** The replaced rules that never changed an outcome. The verdict is then `undecided`. */
  readonly idleRules?: readonly string[]
  /** All reasons why a search without a violation is `undecided`. Absent if there are none. */
  readonly doubts?: readonly Doubt[]
  /** The notes that `check` prints about the scenario, such as settings that have no effect, and how many runs exercised a named property. */
  readonly notes?: readonly string[]
  /** For an arbitrary: the setups that were searched. The other fields are about the one that has failed, or else about the last. */
  readonly setups?: readonly (Pick<SearchReport, "verdict" | "runs"> & { readonly setup: SimulationSetup })[]
}

interface Searched {
  readonly scenario: Scenario
  readonly report: ScenarioReport
  /** Only if it is one of several. */
  readonly setup?: SimulationSetup
}

/**
 * Searches a scenario for a property violation, as `quorate check` does. It generates random clusters, faults and requests within
 * the scenario's limits, continues after each known bug, and shrinks the first new violation. The same scenario and options
 * return the same report. A setup is searched as `assertScenario` says.
 *
 * @example
 * const { verdict, counterexample } = search(defineScenario({ extends: "kraft" }), { runs: 200, seed: 1 })
 */
export function search<Name extends SimulatedModel>(
  setups: GivenSetups<Name>,
  options?: ScenarioOptions,
): WithSteps<ScenarioReport, StepOf<Name>>
export function search<S extends object, T extends Step = Step>(
  scenario: GivenScenario<S, T>,
  options?: ScenarioOptions,
): WithSteps<ScenarioReport, T>
export function search(given: object, options: ScenarioOptions = {}): ScenarioReport {
  checkOptionNames("search", options, scenarioOptions)
  return searchGiven("search", given, options, ({ report }) => report.verdict === "undecided").report
}

/**
 * Runs `search` as a test assertion. Throws with the timeline of a violation that is not a known bug. It also throws if the search
 * is undecided, never used one of your properties or rules, or never exercised a property that you named. Only the goals that you gave to `defineScenario` must be reached.
 *
 * It also takes a setup of `simulate`, or an arbitrary of them. It then searches exactly that cluster, with the budgets, known bugs and
 * allowed losses of the model's general scenario.
 *
 * @example
 * test("our cluster keeps acknowledged records", () => {
 *   assertScenario(scenario, { runs: 200, traceDir: "traces" })
 * })
 */
export function assertScenario<Name extends SimulatedModel>(
  setups: GivenSetups<Name>,
  options?: ScenarioOptions & TraceDirOption,
): ScenarioReport
export function assertScenario<S extends object>(
  given: GivenScenario<S, Step>,
  options?: ScenarioOptions & TraceDirOption,
): ScenarioReport
export function assertScenario(given: object, options: ScenarioOptions & TraceDirOption = {}): ScenarioReport {
  checkOptionNames("assertScenario", options, { ...scenarioOptions, traceDir: true })
  const isDoubtful = (one: Searched): boolean => listDoubts(one.scenario, one.report, options).length > 0
  const { scenario, report, setup } = searchGiven("assertScenario", given, options, isDoubtful)
  if (report.counterexample === undefined) {
    assertTrusted(
      setup ? `assertScenario of ${formatSetup(setup)}` : "assertScenario",
      listDoubts(scenario, report, options),
    )
    return report
  }
  const { model, properties, settings, violation } = report.counterexample
  const message = properties.find(({ name }) => name === violation.property)?.says
  const lines = [
    `Property ${violation.property} is violated: ${message}`,
    ...(setup === undefined ? [] : [`In the setup ${formatSetup(setup)}`]),
    ...(settings.length === 0 ? [] : [`With these settings: ${settings.join(" ")}`]),
    storyText(model, violation),
    ...saveFailure(options.traceDir, () => traceOf(scenario, report, violation)),
    ...(report.engine === "random"
      ? [`To see it again: ${JSON.stringify({ seed: report.seed })} (${formatBuild()})`]
      : []),
  ]
  throw new Error(lines.join("\n"))
}

/** The search that decides: one with a violation, or else with a doubt, or else the last. */
function searchGiven(
  caller: string,
  given: object,
  { numRuns, setups: count, ...rest }: ScenarioOptions,
  isDoubtful: (searched: Searched) => boolean,
): Searched {
  if (numRuns !== undefined && (rest.runs ?? numRuns) !== numRuns)
    throw new QuorateError("USAGE", `${caller}: runs and numRuns are the same option. Remove one of them`)
  const options = { ...rest, runs: rest.runs ?? numRuns }
  const searchIn = (scenario: Scenario): Searched => ({ scenario, report: runSearch(caller, scenario, options) })
  if (!isArbitrary(given)) {
    if (count !== undefined)
      throw new QuorateError("USAGE", `${caller}: the option setups needs an arbitrary of setups`)
    const read = readClusterFiles(caller, given)
    if (!isSetup(read)) return searchIn(read as Scenario)
    const source = sourceOf(read)
    const scenario = toScenario(caller, read)
    return searchIn(source ? { ...scenario, source, notes: [...source.notes, ...scenario.notes] } : scenario)
  }
  if (options.isEndless)
    throw new QuorateError("USAGE", `${caller}: isEndless needs one setup, because the first search would never end`)
  // A small cluster is quicker to search, and has the shorter counterexample.
  const sample = sampleSetups(caller, given, { count: count ?? usualSetups, seed: options.seed ?? 1 })
    .map((setup) => ({ setup, scenario: toScenario(caller, setup) }))
    .toSorted((a, b) => countLinks(a.scenario) - countLinks(b.scenario))
  const all: Required<Searched>[] = []
  for (const { setup, scenario } of sample)
    if (all.at(-1)?.report.violation === undefined) all.push({ ...searchIn(scenario), setup })
  const last = all.at(-1) as Required<Searched>
  const decisive = last.report.violation === undefined ? (all.find(isDoubtful) ?? last) : last
  const setups = all.map(({ setup, report: { verdict, runs } }) => ({ setup, verdict, runs }))
  const searched = setups.map(({ setup, runs }) => `Searched ${formatSetup(setup)} with ${formatCount(runs, "run")}`)
  return { ...decisive, report: { ...decisive.report, setups, notes: [...searched, ...(decisive.report.notes ?? [])] } }
}

/** The size of a cluster, measured by its network links. */
const countLinks = ({ model }: Scenario): number => Object.keys((model.initial as { links: object }).links).length

function runSearch(caller: string, given: Scenario, options: SearchOptions): ScenarioReport {
  const { isEndless = false, properties = [] } = options
  const scenario = applyChanges(caller, given, properties as readonly Property<object>[])
  const run = chooseRunSettings(scenario, options)
  if (isEndless && run.strategy !== "mixed")
    throw new QuorateError(
      "USAGE",
      `${caller}: isEndless needs the strategy mixed, and this search uses ${run.strategy}`,
    )
  // These flags say which replaced rules have differed from their originals. An earlier search must not count here.
  scenario.system.extension?.differenceFlags.fill(0)
  const isInterrupted = (): boolean => options.shouldStop?.() === true
  const checked = check(
    scenario,
    { run, isEndless, deadlock: false, strict: false, search: {} },
    {
      err() {},
      status() {},
      now: () => 0,
      isInterrupted,
      memory: () => ({ used: 0, limit: Number.POSITIVE_INFINITY }),
    },
    { show: (progress) => options.onProgress?.(progress), end() {} },
  )
  const { searched, unused, idleRules, doubts } = checked
  const report = {
    ...(searched?.report ?? singleClusterReport(checked)),
    ...(unused && { unused }),
    notes: [...scenario.notes, ...describeShares(checked)],
  }
  if (report.violation !== undefined || doubts.length === 0) return report
  return {
    ...report,
    verdict: decideVerdict(report.verdict, doubts),
    doubts,
    ...(idleRules.length > 0 && { idleRules }),
  }
}

/** For each property that was named: how many runs exercised it. */
function describeShares({ scenario, properties, report }: CheckResult): readonly string[] {
  if (report.engine !== "random" || report.violation !== undefined) return []
  return report.properties.flatMap(({ name, exercisedRuns }) => {
    const situation = properties.find((one) => one.name === name)?.exercisedBy
    if (situation === undefined || exercisedRuns === undefined || !scenario.propertyNames?.includes(name)) return []
    return `${name}: ${formatShare(exercisedRuns / report.runs)} of the runs had ${situation.says}`
  })
}

/** Options that only random runs have replace the scenario's engine. */
function chooseRunSettings({ run }: Scenario, { runs, seed, depth, isEndless }: SearchOptions): RunSettings {
  const isRandom = run.engine !== "exhaustive" || runs !== undefined || seed !== undefined || isEndless
  return omitUndefined<RunSettings>(
    isRandom ? { engine: "random", strategy: run.strategy ?? "mixed", runs, seed, depth } : { depth },
  )
}

/** Gives the report of one engine the fields of a mixed search. An exhaustive report keeps its own fields too. */
function singleClusterReport({ report, scenario, properties, changed = [], met = [] }: CheckResult): SearchReport {
  const { config, model } = scenario
  const { violation } = report
  return {
    seed: 0,
    runs: 0,
    steps: report.states.generated - 1,
    ...report,
    coverage: { goals: {}, healed: { runs: 0, steps: 0 }, ...report.coverage },
    clusters: 1,
    changedRules: [],
    directedRuns: 0,
    sweep: null,
    knownDefects: met,
    ...(violation && { counterexample: { config, model, properties, violation, settings: changed } }),
  } as SearchReport
}

/**
 * The doubts of `check`, and further reasons for which an assertion must not pass, such as a goal of the user's that
 * was never reached. `check` reports those with verdicts of its own.
 */
function listDoubts(scenario: Scenario, report: ScenarioReport, { properties = [] }: SearchOptions): readonly Doubt[] {
  if (report.steps === 0) return [{ kind: "noStep" }]
  if (scenario.properties.length + properties.length === 0) return [{ kind: "noProperty" }]
  const isRandom = report.engine === "random"
  const defined = scenario.system.extension?.properties ?? []
  const own = [...defined, ...foreignProperties(scenario), ...properties]
  const ofProperties = report.properties.flatMap(({ name, kind, verdict, runs }): Doubt | [] => {
    const isAmong = (some: readonly { readonly name: string }[]): boolean => some.some((one) => one.name === name)
    if (kind === "leadsTo" && isRandom) return { kind: "leadsTo", name }
    if (kind === "leadsTo" && verdict === "unreached") return { kind: "idleLeadsTo", name }
    if (verdict === "unreached" && isAmong(defined)) return { kind: "unreachedGoal", name }
    const isUnread = kind !== "sometimes" && (verdict === "not-judged" || runs === 0) && isAmong(own)
    return isUnread ? { kind: "unreadProperty", name } : []
  })
  const rare = report.rareRules === undefined || report.idleRules ? [] : report.changedRules
  const { doubts = [] } = report
  return [
    ...doubts,
    ...rare.flatMap((one) => describeShortfall(one).map((why): Doubt => ({ kind: "rareRule", name: one.rule, why }))),
    ...(report.verdict === "undecided" && !isRandom && doubts.length === 0 ? [{ kind: "stopped" } as const] : []),
    ...ofProperties,
  ]
}
