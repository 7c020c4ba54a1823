// Derives the verdict of each property, and of the whole check, from what a search has found. Both engines use it.
// report.ts defines the verdicts.

import { isCounted, isNotice, type Property, type Where } from "./property.ts"
import type { BoundHit, PropertyReport, PropertyVerdict, Verdict, Violation } from "./report.ts"

/** The verdict of a `leadsTo` property that is not violated: `unreached` if its `whenever` is true in no state. */
export interface LeadsToVerdict {
  readonly verdict: "holds" | "unreached"
  /** Names the member for which it is unreached. */
  readonly where?: Where
}

/** By property that was decided. */
export type LeadsToVerdicts = ReadonlyMap<string, LeadsToVerdict>

/** The findings of a check from which its verdicts follow. */
export interface VerdictInput {
  /** The verdict of a property that nothing violated; `not-judged` where no step was taken. */
  readonly clean: "holds" | "holds-to-bound" | "passed" | "undecided" | "not-judged"
  /** One for each violated property. */
  readonly violations: readonly Violation[]
  /** By goal: how many runs reached it. An exhaustive search has no runs, and counts 1. */
  readonly reached: ReadonlyMap<string, number>
  /** The verdict of an `afterHealing` property that nothing violated. */
  readonly healing: PropertyVerdict
  /** A `leadsTo` property that is neither here nor violated is undecided. */
  readonly leadsTo?: LeadsToVerdicts
  /** Whether the search went on after a violation, so that the other properties were checked to the end. */
  readonly wentOn: boolean
}

/** One verdict for the whole check: the worst one. A goal that was not reached because time ran out is undecided. */
export function decideOverallVerdict<S>(
  properties: readonly Property<S>[],
  { clean, violations, reached, healing, leadsTo }: VerdictInput,
): Verdict {
  if (violations.length > 0) return "violated"
  const isHealingOpen = healing === "undecided" && properties.some(({ kind }) => kind === "afterHealing")
  const ofLeadsTo = properties.filter(({ kind }) => kind === "leadsTo").map(({ name }) => leadsTo?.get(name)?.verdict)
  if (clean === "undecided" || isHealingOpen || ofLeadsTo.includes(undefined)) return "undecided"
  if (ofLeadsTo.includes("unreached")) return "unreached"
  const isJudged = ({ kind }: Property<S>): boolean => kind !== "afterHealing" || healing !== "not-judged"
  const isUnreached = properties.some((one) => one.kind === "sometimes" && !isNotice(one) && !reached.has(one.name))
  return isUnreached || clean === "not-judged" || (clean === "passed" && !properties.some(isJudged))
    ? "unreached"
    : clean
}

/** A verdict for each property. `countRuns` is given for random runs only, and returns how many of them checked a property. */
export function reportProperties<S>(
  properties: readonly Property<S>[],
  outcome: VerdictInput,
  countRuns?: (property: Property<S>) => number,
): readonly PropertyReport[] {
  return properties.flatMap((property) => {
    const { name, kind } = property
    if (isNotice(property) && !outcome.reached.has(name)) return []
    const verdict = decidePropertyVerdict(property, outcome)
    const { where } = outcome.violations.find((one) => one.property === name) ?? outcome.leadsTo?.get(name) ?? {}
    const broken = where === undefined ? {} : { where }
    if (countRuns === undefined) return { name, kind, verdict, ...broken }
    const runs = kind === "sometimes" ? (outcome.reached.get(name) ?? 0) : countRuns(property)
    const exercised = isCounted(property) && {
      exercisedRuns: outcome.reached.get(property.exercisedBy?.name ?? "") ?? 0,
    }
    const judged = runs === 0 && verdict === "passed" ? "not-judged" : verdict
    return { name, kind, verdict: judged, ...broken, runs, ...exercised }
  })
}

/** Where a search ended at a violation of another property, the result is undecided. */
function decidePropertyVerdict<S>({ name, kind }: Property<S>, outcome: VerdictInput): PropertyVerdict {
  const { clean, violations, reached, healing, wentOn } = outcome
  if (violations.some(({ property }) => property === name)) return "violated"
  if (kind === "leadsTo") {
    const verdict = outcome.leadsTo?.get(name)?.verdict ?? "undecided"
    return verdict === "holds" && clean === "holds-to-bound" ? clean : verdict
  }
  const wasCut = clean === "undecided" || (violations.length > 0 && !wentOn)
  if (kind === "sometimes" && reached.has(name)) return "reached"
  if (kind === "afterHealing" && healing === "not-judged") return "not-judged"
  if (wasCut) return "undecided"
  if (kind === "sometimes") return "unreached"
  return kind === "afterHealing" ? healing : clean
}

export function newBoundHit(bound: BoundHit["bound"], limit?: number): BoundHit {
  return limit === undefined ? { bound } : { bound, limit }
}
