import { type ExhaustiveOptions, exhaustive, explore, type Violation, type Watch } from "../../engine/index.ts"
import type { RunSettings } from "../../formats/spec/scenario.ts"
import type { ModelWithProperties } from "./rule-change.ts"

/** A violated property, and how many steps it takes. */
export interface ViolationSummary {
  readonly property: string
  readonly length: number
  /** Whether no shorter trace violates it. */
  readonly shortest: boolean
}

/** The result of checking a model for all properties that it violates. */
export interface FoundViolations {
  readonly breaks: readonly ViolationSummary[]
  /** The violations of `breaks`, with their steps. */
  readonly violations: readonly Violation[]
  /** Runs made in the last round, which broke nothing new, and runs planned for it; both 0 after an exhaustive search. */
  readonly runs: number
  readonly runsMax: number
  /** Whether it was stopped early. */
  readonly isCut: boolean
}

/** The settings of runs that the scenario does not give. Shrinking is shorter than in a check, since many models are run. */
const usual = { runs: 1_000, depth: 100, seed: 1 } as const
const shrinking = { extraRuns: 0, shrinkStatesMax: 8_000, certifyStatesMax: 4_000 } as const

/** The properties that a model violates, each with the length of the shortest trace that the engine found. */
export function findViolations(
  { model, properties }: ModelWithProperties,
  settings: RunSettings & { readonly healEvery?: number },
  watch: Watch & Pick<ExhaustiveOptions, "memoryLeft">,
): FoundViolations {
  if (settings.engine !== "exhaustive") return findRandomViolations({ model, properties }, settings, watch)
  const { depth, maxStates } = settings
  const { memoryLeft, ...rest } = watch
  const { verdict, violations, bounds } = exhaustive(model, properties, {
    ...rest,
    all: true,
    ...(depth === undefined ? {} : { depth }),
    ...(maxStates === undefined ? {} : { maxStates }),
    ...(memoryLeft === undefined ? {} : { memoryLeft }),
  })
  // `bounds` lists the limits that the search has hit. The depth is one that the scenario has asked for, so it does not
  // count.
  const isCut = verdict === "undecided" || bounds.some(({ bound }) => bound !== "depth")
  return { breaks: violations.map(summariseViolation), violations, runs: 0, runsMax: 0, isCut }
}

/** Runs end at the first violated property, so each further round leaves out the properties that are known to fail. */
function findRandomViolations(
  { model, properties }: ModelWithProperties,
  {
    runs = usual.runs,
    depth = usual.depth,
    seed = usual.seed,
    strategy: given,
    healEvery,
  }: RunSettings & { readonly healEvery?: number },
  watch: Watch,
): FoundViolations {
  // The engine does not have the strategy `mixed`, which searches many clusters, so `events` takes its place.
  const strategy = given === "mixed" ? "events" : given
  const breaks: ViolationSummary[] = []
  const violations: Violation[] = []
  let isStopped = false
  const shouldStop = (): boolean => {
    isStopped ||= watch.shouldStop()
    return isStopped
  }
  for (let left = properties; ; left = left.filter(({ name }) => !breaks.some(({ property }) => property === name))) {
    if (left.length === 0) return { breaks, violations, runs, runsMax: runs, isCut: false }
    const report = explore(model, left, {
      ...watch,
      ...shrinking,
      shouldStop,
      runs,
      depth,
      seed,
      ...(strategy === undefined ? {} : { strategy }),
      ...(healEvery === undefined ? {} : { healEvery }),
    })
    if (report.violation === undefined)
      return { breaks, violations, runs: report.runs, runsMax: runs, isCut: isStopped }
    violations.push(report.violation)
    breaks.push(summariseViolation(report.violation))
    if (isStopped) return { breaks, violations, runs: 0, runsMax: runs, isCut: true }
  }
}

const summariseViolation = ({ property, length, shortest }: Violation): ViolationSummary => ({
  property,
  length,
  shortest: shortest === true,
})
