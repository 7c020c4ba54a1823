import { mkdtempSync } from "node:fs"
import { join } from "node:path"
import type {
  Checker,
  CheckerMeasurement,
  CheckerOutcome,
  CheckerVariant,
  CheckerWorkload,
  FailedChecker,
  MissingChecker,
} from "./others/checker.ts"
import { rumur } from "./others/rumur.ts"
import { spin } from "./others/spin.ts"
import { tlc } from "./others/tlc.ts"
import { tlcSimulation } from "./others/tlc-simulation.ts"

export type { CheckerMeasurement } from "./others/checker.ts"

/** Other model checkers, each of which is measured where it is installed. */
const others: readonly Checker[] = [spin, rumur, tlc]

const kip320 = (bounds: readonly [number, number, number, number], states: number, orbits: number): CheckerWorkload => {
  const [REPLICAS, LOG_SIZE, MAX_RECORDS, MAX_EPOCH] = bounds
  const constants = { REPLICAS, LOG_SIZE, MAX_RECORDS, MAX_EPOCH }
  return { name: `KIP-320 ${bounds.join(",")}`, model: "kip-320", constants, states, orbits }
}

/**
 * KIP-320's replication of replicas, log size, records and greatest leader epoch, and two-phase commit of resource managers. TLC
 * counts these states on the published modules.
 */
const workloads: readonly CheckerWorkload[] = [
  kip320([3, 2, 2, 1], 39_619, 6_713),
  kip320([3, 2, 2, 2], 737_794, 123_311),
  kip320([3, 3, 3, 2], 4_093_531, 683_278),
  { name: "two-phase commit of 7", model: "two-phase", constants: { MANAGERS: 7 }, states: 296_448, orbits: 920 },
  { name: "two-phase commit of 8", model: "two-phase", constants: { MANAGERS: 8 }, states: 1_745_408, orbits: 1_461 },
]

/** A search that is built, to be run as often as wanted. */
export interface PreparedSearch {
  readonly tool: string
  readonly variant: string
  readonly workload: string
  /** Whether it makes random runs, whose states are steps and need not be distinct. */
  readonly isRandom?: boolean
  readonly run: () => CheckerMeasurement | FailedChecker
}

/**
 * Builds every search in `directory`, which the caller removes; a tool that is not here gives one row that says so. `of` leaves
 * out checkers, variants of them, or workloads.
 */
export function prepareOthers(
  directory: string,
  of: (tool: string, variant: string, workload: string) => boolean = () => true,
): readonly (PreparedSearch | MissingChecker)[] {
  return others.flatMap((checker): readonly (PreparedSearch | MissingChecker)[] => {
    const { tool, variants } = checker
    const wanted = variants.flatMap((variant) =>
      workloads
        .filter(({ model, name }) => variant.models.includes(model) && of(tool, variant.name, name))
        .map((workload) => ({ variant, workload })),
    )
    const missing = wanted.length === 0 ? null : checker.missing()
    if (missing !== null) return [{ tool, missing }]
    return wanted.map(({ variant, workload }) => prepared(tool, variant, workload, directory))
  })
}

/** The same for random runs, which only TLC makes. */
export function prepareSimulations(
  directory: string,
  of: (tool: string, variant: string, workload: string) => boolean,
): readonly (PreparedSearch | MissingChecker)[] {
  const { missing, prepare, ...names } = tlcSimulation
  if (!of(names.tool, names.variant, names.workload)) return []
  const advice = missing()
  if (advice !== null) return [{ tool: "TLC's simulation", missing: advice }]
  const simulate = prepare(mkdtempSync(join(directory, "simulation-")))
  return [{ ...names, isRandom: true, run: () => ({ ...names, ...simulate() }) }]
}

function prepared(tool: string, variant: CheckerVariant, workload: CheckerWorkload, directory: string): PreparedSearch {
  const names = { tool, variant: variant.name, workload: workload.name }
  const search = variant.prepare(workload, mkdtempSync(join(directory, "search-")))
  return { ...names, run: () => ({ ...names, ...judged(search(), variant, workload) }) }
}

/** Adds what is wrong with the number of states. */
function judged(
  outcome: CheckerOutcome,
  { symmetry }: CheckerVariant,
  { states, orbits }: CheckerWorkload,
): CheckerOutcome & { wrong?: string } {
  if ("failed" in outcome) return outcome
  const known = symmetry === "none" ? states : orbits
  const right =
    symmetry === "heuristic" ? outcome.states >= orbits && outcome.states <= states : outcome.states === known
  return right ? outcome : { ...outcome, wrong: `${outcome.states} states, where ${known} are known` }
}
