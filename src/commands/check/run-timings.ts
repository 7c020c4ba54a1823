// Checks other timings of a saved trace: the same faults and requests, with the protocol steps in random orders.
//
// The scenario's `prompt` setting lists the channels that deliver at once. Most timings "lift" it, so that every
// message can be late. Timing 0 is the trace as it is written. A `Retimer` runs and checks the timings of one model,
// and there is one model for each combination of `prompt` and the known bugs that were fixed so far.

import { type Chance, isNotice, type Model, retrace, type Step } from "../../engine/index.ts"
import type { EventScript } from "../../engine/random/generate/retime.ts"
import { type CheckedTiming, newRetimer, type Retimer } from "../../engine/random/sample-timings.ts"
import { newDistinctStates } from "../../engine/random/walk/distinct-states.ts"
import { observeCalls } from "../../formats/spec/rule-decisions.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { type BuiltCluster, type ClusterSpec, requireCluster, scenarioSpec } from "../../search/clusters/build.ts"
import { newSearchContext } from "../../search/context.ts"
import { withoutObservation } from "../../search/coverage/probe.ts"
import { blame } from "../../search/known-bugs/blame.ts"
import { judgeHit, planHarmSearch } from "../../search/known-bugs/harm.ts"
import { deriveChance, type SearchPlan } from "../../search/plan.ts"
import { reportSearch, statesSeenMax } from "../../search/report.ts"
import { shrinkTiming } from "../../search/shrink-finding.ts"
import { addTallies, emptyTally, type NumberedFinding, type SearchTally, tallyRuns } from "../../search/tally.ts"
import { cached } from "../../support/collections.ts"
import { formatCount } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"
import type { CheckContext, EngineResult, TimingsReport } from "./outcome.ts"
import { planSearch, toEngineResult } from "./run-mixed.ts"
import { doubtIdleEvents } from "./timing-counts.ts"
import type { TraceEvents } from "./trace-events.ts"

/**
 * `ownPrompt` is the probability that a timing keeps the trace's `prompt` setting. `ownStart` is the probability that
 * such a timing also keeps some of the trace's first steps as they are.
 */
const probabilities = { ownPrompt: 0.3, ownStart: 0.4 } as const

/** The timings of one cluster. */
interface ClusterTimings {
  readonly spec: ClusterSpec
  readonly cluster: BuiltCluster
  readonly retimer: Retimer
}

/**
 * Checks a trace as it is written, and then other timings of its events, up to the first violation that fails. A known
 * bug that clients do not see is fixed for the later timings, each of which also runs with it, to look for a harm.
 */
export function runTimings(scenario: Scenario, context: CheckContext, trace: TraceEvents): EngineResult {
  const { host, watch } = context
  const plan = planTimings(scenario, context)
  const search = newSearchContext(plan, watch.shouldStop)
  const liftsPrompt = !trace.keepsPrompt && ((partAt(plan.config, ["prompt"]) ?? []) as readonly string[]).length > 0
  const used = new Map<string, ClusterTimings>()
  const impossible = new Map<Step, number>()
  const counts = { tried: 0, complete: 0, settled: 0 }
  let tally = emptyTally
  let blamedBug: string | undefined
  const count = (more: Partial<SearchTally>): void => {
    tally = addTallies(tally, more)
  }

  function prepare(spec: ClusterSpec): ClusterTimings {
    return cached(used, JSON.stringify(spec), () => {
      const cluster = requireCluster(search.buildWithHistory, spec)
      // Some properties call a replaced rule themselves, and `withoutObservation` keeps those calls from counting as
      // its use.
      const retimer = newRetimer(cluster.model, cluster.properties.map(withoutObservation), statesSeenMax)
      return { spec, cluster, retimer }
    })
  }

  function tryTiming(number: number): void {
    const chance = deriveChance(plan.seed, "timing", number)
    // `isOwn` says whether the timing keeps the trace's own `prompt`.
    const isOwn = number === 0 || chance.happens(probabilities.ownPrompt)
    const timed = { ...scenarioSpec(), ...(liftsPrompt && !isOwn && { settings: { prompt: [] } }) }
    const { spec, cluster, retimer } = prepare({ ...timed, fixedBugs: Object.keys(tally.knownBugs) })
    const kept = number === 0 ? trace.steps.length : isOwn ? drawKeptLength(trace, chance) : 0
    // The replaced rules that decided differently from the original in this timing.
    const differingRuns: Record<string, number> = {}
    const [script, seed] = [writeScript(trace, kept), chance.below(2 ** 31)]
    const timing = observeCalls(
      ({ rule, differs }) => differs && Object.assign(differingRuns, { [rule]: 1 }),
      () => retimer.run(script, seed),
    )
    count({ differingRuns, differingNewRuns: differingRuns })
    // Without `prompt`, the fault that delays a prompt channel does not exist, because every channel can be late.
    const isNeedless = (step: Step): boolean => hasAction(scenario.model, step) && !hasAction(cluster.model, step)
    const missed = timing.impossible.filter((step) => trace.events.includes(step) && !isNeedless(step))
    for (const event of missed) impossible.set(event, (impossible.get(event) ?? 0) + 1)
    counts.tried += 1
    // `isWhole` says that the timing got to the end of its events, and `isSettled` that the cluster settled before
    // each.
    counts.complete += Number(timing.isWhole && missed.length === 0)
    counts.settled += Number(timing.isWhole && missed.length === 0 && timing.isSettled)
    attribute({ spec, cluster }, timing, number)
    const harmSearch = planHarmSearch(plan, tally.knownBugs)
    if (harmSearch === undefined || tally.finding !== null) return
    const withBugs = prepare({ ...timed, fixedBugs: harmSearch.fixedBugs, isClientsOnly: true })
    attribute(withBugs, withBugs.retimer.run(script, seed), number)
  }

  function attribute({ spec, cluster }: Omit<ClusterTimings, "retimer">, timing: CheckedTiming, number: number): void {
    // A violation is confirmed by a replay if the cluster never settled. Timing 0 also replays the trace's own
    // violation, because a stored stall may need its recorded order of healing steps.
    const suspected = timing.violation ?? (number === 0 ? trace : undefined)
    const isCertain = timing.violation !== undefined && timing.violation.unsettledAfter === undefined
    const violation = isCertain ? timing.violation : suspected && retrace(cluster.model, cluster.properties, suspected)
    if (violation === undefined) return
    const { knownBug, ...blamed } = blame(search, { spec, violation })
    const bug = plan.knownBugs.find(({ id }) => id === knownBug)
    const finding: NumberedFinding = { ...(bug === undefined ? blamed : judgeHit(search, bug, blamed)), job: number }
    if (bug !== undefined && finding.kind !== "harmful") {
      count({ knownBugs: { [bug.id]: finding } })
      return
    }
    blamedBug = bug?.id
    count({ finding })
  }

  while ((plan.isEndless || counts.tried < plan.runs) && tally.finding === null && !watch.shouldStop()) {
    tryTiming(counts.tried)
    const parts = [...used.values()].map(({ retimer }) => retimer.progress())
    const sum = (key: "steps" | "distinct" | "generated"): number => parts.reduce((all, one) => all + one[key], 0)
    const [steps, distinct, generated] = [sum("steps"), sum("distinct"), sum("generated")]
    watch.onProgress({ runs: counts.tried, steps, distinct, generated, depth: 0, frontier: 0 })
  }
  const isStopped = watch.stopped() !== undefined
  const states = newDistinctStates(statesSeenMax)
  for (const { spec, cluster, retimer } of used.values()) {
    if (spec.isClientsOnly) continue
    const made = retimer.tally()
    count(tallyRuns(cluster, spec, made))
    states.addAll(made.states)
  }
  const found = tally.finding
  if (found !== null) {
    watch.end()
    const how = `${plan.goal === undefined ? "violated" : "reached"} after ${formatCount(counts.tried, "timing")}`
    host.err(`… ${found.violation.property} is ${how}. Shrinking the trace`)
  }
  const finding = found && shrinkTiming(search, found)
  const searched = reportSearch(search, { tally, states, finding, isStopped, isShard: false })
  const events = trace.events.map((one) => ({
    action: one.action,
    choice: one.choice,
    impossible: impossible.get(one) ?? 0,
  }))
  const timings: TimingsReport = { ...counts, events }
  const blamed = finding && blamedBug !== undefined ? { [finding.violation.property]: blamedBug } : {}
  return { ...toEngineResult(scenario, plan, searched), blamed, doubts: doubtIdleEvents(timings), workers: 1, timings }
}

/** The events are given, so they need not reach any goal. */
function planTimings(scenario: Scenario, context: CheckContext): SearchPlan {
  const plan = planSearch(scenario, context)
  const goals = scenario.allProperties.filter((one) => one.kind === "sometimes" && !isNotice(one))
  const propertyNames = [...(plan.propertyNames ?? ["all"]), ...goals.map(({ name }) => `except ${name}`)]
  return { ...plan, propertyNames, withoutTraces: "all" }
}

const hasAction = ({ actions }: Model<object>, { action }: Step): boolean => actions.some(({ name }) => name === action)

const drawKeptLength = ({ steps }: TraceEvents, chance: Chance): number =>
  chance.happens(probabilities.ownStart) ? chance.below(steps.length) : 0

/** The first steps of a trace as they are, and the events of the rest. */
function writeScript({ steps, events }: TraceEvents, kept: number): EventScript {
  return { opening: steps.slice(0, kept), events: steps.slice(kept).filter((step) => events.includes(step)) }
}
