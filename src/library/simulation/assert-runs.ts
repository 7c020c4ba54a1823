// A suite over generated simulations, which passes only if its runs have checked what it asks.

import * as fc from "fast-check"
import { mixHash } from "../../engine/index.ts"
import { type AnyArbitrary, isArbitrary } from "../../engine/random/portable-arbitrary.ts"
import { countEvidenceNeeded, describeShortfall } from "../../search/changed-rules.ts"
import type { Doubt } from "../../search/doubts.ts"
import { formatBuild } from "../../support/build-id.ts"
import { omitUndefined } from "../../support/collections.ts"
import { invariant, QuorateError } from "../../support/errors.ts"
import { checkOptionNames } from "../../support/known-options.ts"
import { withLighterCompiler } from "../../support/lighter-compiler.ts"
import { formatCount } from "../../support/text.ts"
import type { TraceDirOption } from "../traces.ts"
import { assertTrusted } from "../trust.ts"
import { racingTwins } from "./cluster-runs.ts"
import type { SimulatedModel } from "./events.ts"
import { describeFailure } from "./failure-text.ts"
import { isSimulation, linkOf } from "./links.ts"
import { passes } from "./own-check.ts"
import { RuleEvidence } from "./rule-evidence.ts"
import { type Cover, RunCounts } from "./run-counts.ts"
import type { Simulation } from "./simulate.ts"
import { checkStrictness } from "./strictness.ts"
import { type AllowedLoss, SuiteJudge } from "./suite-judge.ts"

export interface AssertRunsOptions<Name extends SimulatedModel = SimulatedModel> extends TraceDirOption {
  /** Your own assertion about a run. It fails by throwing, or by returning false. */
  readonly check?: (cluster: Simulation<Name>) => unknown
  /** Situations of your own by name, each with the least share of the runs that must have it, from 0 to 1. */
  readonly cover?: Readonly<Record<string, readonly [share: number, has: (cluster: Simulation<Name>) => boolean]>>
  /** Fails on known bugs and allowed losses too: on all, or on those of a list. `"known-bugs"` and `"allowed-losses"` stand for all of one sort. */
  readonly strict?: boolean | readonly string[]
  /** By default that of `fc.configureGlobal`, or else 100. A suite with a changed rule then adds runs, up to 1,000. */
  readonly numRuns?: number
  /** Another name for `numRuns`, as in `assertScenario`. */
  readonly runs?: number
  /** With `path`, it leads to the same failure again. By default each call has a new seed. */
  readonly seed?: number
  readonly path?: string
}

/** What the runs of a pass have done. */
export interface RunsReport {
  readonly seed: number
  readonly runs: number
  /** By name: how often each event has happened. */
  readonly events: Readonly<Record<string, number>>
  /** By main property, and by situation of `cover`: the share of the runs that exercised it. */
  readonly shares: Readonly<Record<string, number>>
  /** The names of the properties that were checked. */
  readonly properties: readonly string[]
  /** Known bugs that the runs have hit. Only some hits are traced to their bug, so a rare one can be missing. */
  readonly knownBugs: readonly { readonly id: string; readonly says: string }[]
  /** The runs that violate a property, but not with the fixes of the known bugs. */
  readonly runsWithKnownBugs: number
  /** What the runs have lost, although no guarantee forbids it. */
  readonly allowedLosses: readonly (AllowedLoss & { readonly runs: number })[]
  /** By changed rule: the runs with races in which it made a difference. */
  readonly changedRules: Readonly<Record<string, number>>
  /** What a pass does not show, such as a setting without effect, and the settings that a full search has varied. */
  readonly notes: readonly string[]
}

/** With a changed rule, a suite goes on in batches of the usual size, up to the runs of a default `check`. */
const runCounts = { usual: 100, withChangedRule: 1_000 } as const

/**
 * Checks the properties of each generated simulation, and your own `check`. A failure throws with the timeline of the shrunk run.
 * It also throws if the runs have checked nothing, such as a named property that none of them exercised. The result names the known
 * bugs and allowed losses that the runs have hit.
 * @example test("acknowledged records survive", () => { assertRuns(clusterRuns({ model: "kraft" }), { traceDir: "traces" }) })
 */
export function assertRuns<Name extends SimulatedModel>(
  runs: AnyArbitrary<Simulation<Name>>,
  options: NoInfer<AssertRunsOptions<Name>> = {},
): RunsReport {
  const names = { check: true, cover: true, strict: true, numRuns: true, runs: true } as const
  const given = checkOptionNames("assertRuns", options as unknown as AssertRunsOptions, {
    ...names,
    ...({ seed: true, path: true, traceDir: true } as const),
  })
  checkArguments(runs, given)
  return withLighterCompiler(() => runSuite(runs as AnyArbitrary<Simulation>, given))
}

function runSuite(runs: AnyArbitrary<Simulation>, given: AssertRunsOptions): RunsReport {
  const { check, cover = {}, strict = false, traceDir, path } = given
  const numRuns = given.numRuns ?? given.runs ?? fc.readConfigureGlobal().numRuns
  const suite = { judge: new SuiteJudge(strict), evidence: new RuleEvidence(), traceDir }
  const counts = new RunCounts(cover as Cover)
  // Only a basic search has a twin: an arbitrary with the same events and with races.
  const twin = racingTwins.get(runs)
  const seed = runBatch(suite, runs, {
    parameters: { numRuns: numRuns ?? runCounts.usual, seed: given.seed, path },
    check,
    counts,
    isEvidence: twin === undefined,
  })
  const tested = testChangedRules(suite, { runs: twin ?? runs, isTwin: !!twin }, numRuns, seed)
  assertTrusted("assertRuns", [...counts.listDoubts(check !== undefined), ...tested.doubts])
  const { notes, ...totals } = counts.report()
  return {
    seed,
    ...totals,
    knownBugs: [...suite.judge.knownBugs.values()].map(({ id, says }) => ({ id, says })),
    runsWithKnownBugs: suite.judge.runsWithKnownBugs,
    allowedLosses: [...suite.judge.losses.values()],
    changedRules: tested.changedRules,
    notes: [...notes, ...tested.notes],
  }
}

function checkArguments(runs: unknown, { cover = {}, strict, numRuns, runs: count }: AssertRunsOptions): void {
  if (!isArbitrary(runs))
    throw new QuorateError("USAGE", "assertRuns: expected an arbitrary of simulations, such as clusterRuns(setup)")
  if (numRuns !== undefined && count !== undefined)
    throw new QuorateError("USAGE", "assertRuns: expected numRuns or runs, found both")
  checkStrictness(strict)
  for (const [name, demand] of Object.entries(cover))
    if (!(Array.isArray(demand) && demand[0] >= 0 && demand[0] <= 1 && typeof demand[1] === "function"))
      throw new QuorateError(
        "USAGE",
        `assertRuns: cover["${name}"]: expected a share from 0 to 1 and a function, such as [0.1, (cluster) => …]`,
      )
}

interface Suite extends TraceDirOption {
  readonly judge: SuiteJudge
  readonly evidence: RuleEvidence
}

interface Batch {
  readonly parameters: {
    readonly numRuns: number
    readonly seed: number | undefined
    readonly path?: string | undefined
  }
  readonly check?: AssertRunsOptions["check"]
  readonly counts?: RunCounts
  /** Whether its runs count as a test of a changed rule. */
  readonly isEvidence: boolean
  /** Set for runs that were added to a suite: the seed of that suite. */
  readonly suiteSeed?: number
}

/** Throws at a failure, and otherwise returns the seed. */
function runBatch({ judge, evidence, traceDir }: Suite, runs: AnyArbitrary<Simulation>, batch: Batch): number {
  const { parameters, check, counts, isEvidence, suiteSeed } = batch
  let isShrinking = false
  const holds = fc.property(runs as unknown as fc.Arbitrary<Simulation>, (cluster) => {
    const link = linkOfRun(cluster)
    const isCounted = !isShrinking
    // This stays set if the run fails, also by throwing.
    isShrinking = true
    if (judge.fails(link, isCounted) || !passes(check, cluster)) return false
    if (!isCounted) return true
    counts?.add(link)
    evidence.add(link, isEvidence)
    isShrinking = false
    return true
  })
  const runsBefore = judge.runs
  const first = fc.check(holds, omitUndefined(parameters))
  // Known bugs are named only after the batch. That can show that a run which passed had a new violation after all.
  // That run is then generated again by its number, so that fast-check shrinks it.
  const doubted = first.failed ? undefined : judge.nameKnownBugs()
  if (!first.failed && doubted === undefined) return first.seed
  const skipped = Number.parseInt(parameters.path ?? "0", 10) + (doubted ?? 0) - runsBefore
  const details = first.failed ? first : fc.check(holds, { seed: first.seed, path: String(skipped), numRuns: 1 })
  invariant(details.failed, "the same seed generates the same run")
  const { counterexample, errorInstance: cause, seed, counterexamplePath: path } = details
  if (cause instanceof QuorateError) throw cause
  if (counterexample === null) throw new Error(fc.defaultReportMessage(details))
  const link = linkOfRun(counterexample[0])
  const failure = judge.failureOf(link)
  const lines = [
    ...(failure ? [] : [`Your check fails: ${cause instanceof Error ? cause.message : String(cause)}`]),
    ...describeFailure(link, failure, traceDir),
    suiteSeed === undefined
      ? `Found after ${formatCount(details.numRuns, "run")}. To see it again: ${JSON.stringify({ seed, path })} (${formatBuild()})`
      : `Found in the runs that were added for a changed rule. To see it again: ${JSON.stringify({ seed: suiteSeed })} (${formatBuild()})`,
  ]
  throw new Error(lines.join("\n"), failure ? {} : { cause })
}

function linkOfRun(value: unknown): ReturnType<typeof linkOf> {
  if (isSimulation(value)) return linkOf(value, "assertRuns")
  const says =
    "expected an arbitrary of simulations, such as clusterRuns(setup). For protocol steps, use assertScenario or assertModel"
  throw new QuorateError("USAGE", `assertRuns: ${says}`)
}

/**
 * Adds runs until each changed rule has made a difference in enough of them, and returns a doubt for each that has not.
 * A rule may do harm in only one order of messages, so only runs with races count. A basic search gets those from its
 * twin. The user's own check sees none of the added runs.
 */
function testChangedRules(
  suite: Suite,
  { runs, isTwin }: { readonly runs: AnyArbitrary<Simulation>; readonly isTwin: boolean },
  numRuns: number | undefined,
  seed: number,
): Pick<RunsReport, "changedRules" | "notes"> & { readonly doubts: readonly Doubt[] } {
  // Only a suite that is smaller than usual gets by with less evidence, as `check --runs` does.
  const isSmall = numRuns !== undefined && numRuns < runCounts.usual
  const most = isSmall ? numRuns : Math.max(numRuns ?? 0, runCounts.withChangedRule)
  const needed = countEvidenceNeeded(most)
  const first = isTwin ? 0 : (numRuns ?? runCounts.usual)
  const listRare = () => [...suite.evidence.countRuns(needed.runs)].filter(([, count]) => count < needed.runs)
  let made = first
  while (made < most && listRare().length > 0) {
    const parameters = { numRuns: Math.min(runCounts.usual, most - made), seed: mixHash(seed, made + 1) }
    runBatch(suite, runs, { parameters, isEvidence: true, suiteSeed: seed })
    made += parameters.numRuns
  }
  const doubts = listRare().flatMap(([rule, count]): readonly Doubt[] =>
    count === 0 && !rule.includes("=")
      ? [{ kind: "idleRule", name: rule }]
      : describeShortfall({ rule, runs: count, needed, hasEffect: true }).map((why) => ({
          kind: "rareRule",
          name: rule,
          why,
        })),
  )
  const changedRules = Object.fromEntries(suite.evidence.countRuns(needed.runs))
  const hasRules = Object.keys(changedRules).length > 0
  const notes = [
    ...(made > first ? [`${formatCount(made - first, "more run")} with races tested the changed rules.`] : []),
    ...(hasRules && isSmall
      ? [
          `With so few runs, ${needed.runs} with a difference were enough. Omit numRuns before you trust a changed rule.`,
        ]
      : []),
    ...(hasRules ? [deeperSearch] : []),
  ]
  return { changedRules, notes, doubts }
}

const deeperSearch =
  "assertScenario takes the same setup, and searches more deeply where the changed rules differ from the originals."
