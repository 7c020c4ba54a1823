// Tries other timings of an incident, for `check FILE`.
//
// 1. Every timing runs every event of the file, in its order and with its lists. An event that stays impossible is
//    counted.
// 2. Losses and outages are always those of the cluster as the file has it, with all its known bugs.
// 3. No violation ends the search. If known bugs explain those of a timing, the timing runs again with their fixes, so
//    that they hide no other.

import { trackerOf } from "../../engine/incremental/step-tracker.ts"
import { type Chance, type Property, shrinkByDroppingSteps, type Violation } from "../../engine/index.ts"
import type { Bug } from "../../formats/spec/bugs.ts"
import { parseOverride } from "../../formats/spec/overrides.ts"
import type { Trace } from "../../formats/trace/read.ts"
import { type Advice, adviseOnIncident } from "../advice/advice.ts"
import { type IncidentTrace, toTrace } from "../load.ts"
import { type IncidentPlan, planIncident } from "../plan/plan.ts"
import type { Exemption } from "../result/exemptions.ts"
import { type IncidentRun, runIncident } from "../run/run-incident.ts"
import { drawTiming, settledTiming, shrinkTiming, type Timing } from "../run/timing.ts"
import { type Harm, listHarms, visibleProperties } from "./worse.ts"

/** A known bug that explains a violation, and the settings that fix it. */
export interface KnownCause {
  readonly bug: Bug
  readonly without: readonly string[]
}

export interface TimingOptions {
  /** The properties to check in a configuration. */
  readonly selectProperties: (config: unknown) => readonly Property<object>[]
  /** The properties that the user has asked about. They count like those that clients see. */
  readonly named: readonly string[]
  readonly explain: (violation: Violation, trace: Trace) => readonly KnownCause[]
  readonly chanceOf: (timing: number) => Chance
  /** Whether to try another timing after so many. */
  readonly goesOn: (tried: number, findings: readonly Finding[]) => boolean
  readonly shouldStop: () => boolean
  /** Called with each timing that has run to its end. `hashes` are those of its states. */
  readonly onTiming: (run: IncidentRun, hashes: readonly number[]) => void
}

/** A timing that shows something, as close to the settled run as shrinking gets it. */
export interface Witness {
  readonly trace: IncidentTrace
  readonly timing: Timing
}

/** A property that some timing violates. */
export interface Finding extends Witness {
  readonly violation: Violation
  /** Whether a client or an administrator sees it, or the user has named it. */
  readonly isVisible: boolean
  readonly causes: readonly KnownCause[]
  /** The fixes of other known bugs with which it was found. */
  readonly fixes: readonly string[]
}

export interface TimingResults {
  /** By harm: the number of timings that have it. */
  readonly harms: Readonly<Record<Harm, number>>
  /** The timing that loses more than the settled run, or else one that ends in an outage. */
  readonly worst: (Witness & { readonly harm: Harm; readonly violation: Violation | undefined }) | undefined
  readonly findings: readonly Finding[]
  /** Those that some timing has used. */
  readonly exemptions: readonly Exemption[]
  /**
   * Replays the events with other settings. Call it after the verdict, because those runs also use the replaced rules.
   */
  advise(): TimingAdvice
}

export interface TimingAdvice {
  readonly settled: Advice
  readonly worst: Advice | undefined
}

/** For each harm, a remedy must also work in so many of the timings that had it. */
const harmfulTimingsMax = 6

/**
 * States that it may cost to remove needless steps, and the longest trace for which that is tried. Almost any fix
 * derails a long trace.
 */
const dropping = { statesMax: 2_000, stepsMax: 500 } as const

/**
 * Runs the settled timing, and then random ones for as long as `goesOn` says. Each is compared with the settled run for
 * harms, and examined for violations. `real` is the cluster of the file, and `fixed` is the same with the fixes of all
 * known bugs that were found so far.
 */
export function searchTimings(settledTrace: IncidentTrace, options: TimingOptions): TimingResults {
  const { incident: settled } = settledTrace
  const { selectProperties, named, explain, shouldStop } = options
  const isVisible = (property: string): boolean => visibleProperties.includes(property) || named.includes(property)
  const lengths = settled.events.map(
    ({ stepsBefore }, index) => (settled.events[index + 1]?.stepsBefore ?? settled.steps.length) - stepsBefore,
  )
  const prepare = (plan: IncidentPlan, fixes: readonly string[]): Cluster => ({
    plan,
    fixes,
    properties: selectProperties(plan.ample.config),
  })
  const real = prepare(settled.plan, [])
  let fixed = real
  const harms = { loss: 0, outage: 0 }
  const harmful: Record<Harm, Timing[]> = { loss: [], outage: [] }
  const findings: Finding[] = []
  const used = new Set<Exemption>()
  let worst:
    | { readonly timing: Timing; readonly harm: Harm; readonly property: string | undefined; readonly rank: number }
    | undefined

  const run = (
    { plan, properties }: Cluster,
    timing: Timing,
    only?: readonly (string | undefined)[],
    stops = shouldStop,
  ): IncidentRun =>
    runIncident(plan, {
      properties: properties.filter(({ name }) => only?.includes(name) ?? true),
      named,
      skipsImpossible: true,
      timing,
      shouldStop: stops,
    })

  /** Shrinks a timing while it violates a property, or has a harm, or both. */
  function minimise(cluster: Cluster, found: Timing, property: string | undefined, harm?: Harm): Witness {
    const fails = (candidate: Timing): boolean => {
      const { violations, ending, isCutShort } = run(cluster, candidate, [property])
      const isHarmed = harm === undefined || (!isCutShort && listHarms(ending, settled.ending).includes(harm))
      return isHarmed && (property === undefined || violations.length > 0)
    }
    const timing = shrinkTiming(found, fails, shouldStop)
    return {
      timing,
      trace: toTrace(
        cluster.plan,
        run(cluster, timing, [property], () => false),
        property,
      ),
    }
  }

  /** Shrinks a violation, records it with the known bugs that explain it, and adds their fixes to `fixed`. */
  function examine(cluster: Cluster, timing: Timing, property: string): void {
    const witness = minimise(cluster, timing, property)
    const { model, incident } = witness.trace
    const violation = incident.violations[0] as Violation
    const task = { model, properties: [witness.trace.property], violation, statesMax: dropping.statesMax, shouldStop }
    const short = violation.length > dropping.stepsMax ? violation : shrinkByDroppingSteps(task)
    const causes = explain(short, witness.trace)
    findings.push({ ...witness, violation, isVisible: isVisible(property), causes, fixes: cluster.fixes })
    const fixes = [...new Set([...fixed.fixes, ...causes.flatMap(({ without }) => without)])]
    if (fixes.length === fixed.fixes.length) return
    const { file, options: given } = real.plan
    fixed = prepare(
      planIncident(file, { ...given, overrides: [...given.overrides, ...fixes.map(parseOverride)] }),
      fixes,
    )
  }

  /** One violation leads to others, so only the first counts, and the first that clients see. */
  const listMain = ({ violations }: IncidentRun): readonly string[] => {
    const names = violations.map(({ property }) => property)
    return [...new Set([...names.slice(0, 1), ...names.filter(isVisible).slice(0, 1)])]
  }
  /** Whether the property has a finding already that no known bug explains, so that it needs no further one. */
  const isNew = (property: string): boolean =>
    findings.some((one) => one.violation.property === property && one.causes.length === 0)

  /** Examines the violations of a timing. It then runs the timing again with the fixes, until those stop growing. */
  function judge(timing: Timing, ran: IncidentRun): void {
    const main = listMain(ran)
    for (const property of main)
      if (findings.every((one) => one.violation.property !== property)) examine(real, timing, property)
    for (let cluster = real; cluster !== fixed && !main.every(isNew); ) {
      cluster = fixed
      for (const property of listMain(run(cluster, timing))) if (!isNew(property)) examine(cluster, timing, property)
    }
  }

  /** Counts the harms of a timing, and keeps the worst. A loss ranks first, and then a violation that clients see. */
  function compare(timing: Timing, ran: IncidentRun): void {
    const found = ran.isCutShort ? [] : listHarms(ran.ending, settled.ending)
    for (const harm of found) {
      harms[harm] += 1
      if (harms[harm] <= harmfulTimingsMax) harmful[harm].push(timing)
    }
    const [harm] = found
    const property = listMain(ran).find(isVisible)
    const rank = 2 * Number(harm === "loss") + Number(property !== undefined)
    if (harm !== undefined && rank > (worst?.rank ?? -1)) worst = { timing, harm, property, rank }
  }

  for (let tried = 0; options.goesOn(tried, findings) && !shouldStop(); tried += 1) {
    const timing = tried === 0 ? settledTiming : drawTiming(lengths, options.chanceOf(tried))
    const ran = run(real, timing)
    if (ran.isCutShort && shouldStop()) break
    const tracker = trackerOf(real.plan.ample.model)
    options.onTiming(ran, ran.states?.map((state) => tracker.hash(state)) ?? [])
    for (const exemption of ran.exemptions) used.add(exemption)
    compare(timing, ran)
    judge(timing, ran)
  }
  const found = { harms, findings, exemptions: [...used] }
  const explained = findings.filter(({ causes }) => causes.length > 0)
  const isSettledExplained = explained.some(({ timing }) => timing.size === 0)
  const adviseOnSettled = (): Advice => adviseOnIncident(settledTrace, isSettledExplained)
  if (worst === undefined) return { ...found, worst, advise: () => ({ settled: adviseOnSettled(), worst: undefined }) }
  const { harm, property } = worst
  const witness = minimise(real, worst.timing, property, harm)
  const isExplained = explained.some(({ violation }) => violation.property === property)
  return {
    ...found,
    worst: { ...witness, harm, violation: witness.trace.incident.violations[0] },
    advise: () => ({
      settled: adviseOnSettled(),
      worst: adviseOnIncident(witness.trace, isExplained, [witness.timing, ...harmful[harm]]),
    }),
  }
}

/** The cluster of the file, or the same with the fixes of some known bugs. */
interface Cluster {
  readonly plan: IncidentPlan
  readonly fixes: readonly string[]
  readonly properties: readonly Property<object>[]
}
