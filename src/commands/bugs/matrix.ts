// Verifies the affected releases in the bug catalogue, for `bugs --matrix`. It searches a bug's scenario with the
// profile of each release, and compares the result with the bug's entry. Releases that agree in every rule that a
// search has read share that search.
import { type ExhaustiveOptions, exhaustive } from "../../engine/index.ts"
import { findMatrixReason, hasBug, parseAffected } from "../../formats/spec/affected.ts"
import type { Bug } from "../../formats/spec/bugs.ts"
import { readPlainConfiguration } from "../../formats/spec/configuration.ts"
import type { Profile } from "../../formats/spec/profiles.ts"
import { findSystem } from "../../formats/spec/scenario.ts"
import type { System } from "../../formats/spec/system.ts"
import { QuorateError } from "../../support/errors.ts"
import { type BugScenario, buildBugScenario } from "./pair.ts"
import { agreeOn, recordRuleReads } from "./rule-reads.ts"

/**
 * The result of a bug's scenario under the rules of a version:
 * - `found`: the property is violated;
 * - `holds`: the property is not violated in up to two steps more than the bug needs;
 * - `bounded`: the property is not violated, but the search ended before that depth;
 * - `impossible`: the scenario cannot be built with these rules;
 * - `open`: it was not searched.
 */
export type CellVerdict = "found" | "holds" | "bounded" | "impossible" | "open"

/** A bug under the rules of a version. */
export interface MatrixCell {
  readonly profile: string
  readonly verdict: CellVerdict
  /** Steps of the shortest trace, if the bug was found. */
  readonly length: number | null
  /** Visited states, and the depth in states up to which nothing violated the property. */
  readonly states: number
  readonly depth: number
  /** The version whose search this result comes from, if the scenario reads no rule on which the two differ. */
  readonly sameAs: string | null
  /** Whether the entry says that this version has the bug; null if it names no releases by number. */
  readonly affected: boolean | null
  /** The explanation for this version in the `matrix` of the entry. */
  readonly because: string | null
}

/**
 * How a cell compares with the entry of the bug. A difference is `explained` if the entry gives a reason for it, and a
 * reason without a difference is `needless`. `unsaid` means that the entry names no releases by number.
 */
export type CellAgreement = "agrees" | "differs" | "explained" | "needless" | "unsaid" | "undecided"

/** A bug under the rules of every version. */
export interface MatrixRow {
  readonly bug: Bug
  readonly cells: readonly MatrixCell[]
}

export interface MatrixOptions
  extends Pick<ExhaustiveOptions, "maxStates" | "shouldStop" | "onProgress" | "memoryLeft"> {
  /** The folder that `spec/profiles` is in. */
  readonly root: string
  /** Called before a search. */
  readonly onSearch?: (profile: Profile) => void
}

/** Steps that are searched beyond those of the bug. */
const extraSteps = 2

/** Searches the scenario of a bug under the rules of each version, without the choice that brings the bug back. */
export function searchMatrixRow(
  bug: Bug,
  profiles: readonly Profile[],
  systems: readonly System[],
  options: MatrixOptions,
): MatrixRow {
  const system = findSystem(bug.document, systems, bug.model)
  const releases = parseAffected(bug)
  const searches: Search[] = []
  const cells = profiles.map((profile): MatrixCell => {
    const { name, version } = profile
    const declared = {
      profile: name,
      affected: releases === undefined ? null : hasBug(releases, version),
      because: findMatrixReason(bug, profile) ?? null,
    }
    const config = buildConfig(bug, system, name, options.root)
    if (config === undefined) return { ...declared, ...unsearched, verdict: "impossible" }
    const known = searches.find((one) => agreeOn(one.read, system, one.config, config))
    if (known !== undefined) return { ...declared, ...known.found, sameAs: known.profile }
    if (options.shouldStop?.() === true) return { ...declared, ...unsearched, verdict: "open" }
    options.onSearch?.(profile)
    const search = searchUnder(bug, system, config, name, options)
    if (search === undefined) return { ...declared, ...unsearched, verdict: "impossible" }
    if (search.found.verdict !== "open") searches.push(search)
    return { ...declared, ...search.found, sameAs: null }
  })
  return { bug, cells }
}

/** The figures of a cell without a search. */
const unsearched = { length: null, states: 0, depth: 0, sameAs: null } as const

/** A finished search, and the rules that the model read in it. */
interface Search {
  readonly profile: string
  readonly config: unknown
  readonly read: ReadonlySet<string>
  readonly found: Pick<MatrixCell, "verdict" | "length" | "states" | "depth">
}

/**
 * The configuration of a bug's scenario with the rules of a version. A rule that the scenario sets itself stays.
 * Undefined if it cannot be built.
 */
function buildConfig({ document }: Bug, system: System, profile: string, root: string): unknown {
  const path = [...(system.profileAt ?? []), "profile"]
  const override = { text: `${path.join(".")}=${profile}`, path, value: profile }
  return tryBuild(() => readPlainConfiguration(document, system, { overrides: [override], root }))
}

function searchUnder(
  bug: Bug,
  system: System,
  config: unknown,
  profile: string,
  { maxStates, shouldStop = () => false, onProgress, memoryLeft }: MatrixOptions,
): Search | undefined {
  const recorded = recordRuleReads(system, config)
  const side = tryBuild((): BugScenario => buildBugScenario(bug, system, recorded.config))
  if (side === undefined) return undefined
  let isStopped = false
  const { verdict, violation, states, provedDepth } = exhaustive(side.model, [side.property], {
    depth: bug.length + 1 + extraSteps,
    ...(maxStates === undefined ? {} : { maxStates }),
    ...(onProgress === undefined ? {} : { onProgress }),
    ...(memoryLeft === undefined ? {} : { memoryLeft }),
    shouldStop: () => {
      isStopped ||= shouldStop()
      return isStopped
    },
  })
  const isClean = verdict === "holds" || verdict === "holds-to-bound"
  const cut = isStopped ? "open" : "bounded"
  return {
    profile,
    config,
    read: recorded.read,
    found: {
      verdict: violation !== undefined ? "found" : isClean ? "holds" : cut,
      length: violation?.length ?? null,
      states: states.distinct,
      depth: violation === undefined ? (provedDepth ?? 0) : violation.length,
    },
  }
}

/** The result, or undefined if the rules make it impossible. */
function tryBuild<T>(make: () => T): T | undefined {
  try {
    return make()
  } catch (error) {
    if (error instanceof QuorateError) return undefined
    throw error
  }
}

/** Compares the result of a search with the entry of the bug. */
export function compareWithEntry({ verdict, affected, because }: MatrixCell): CellAgreement {
  if (affected === null) return because === null ? "unsaid" : "explained"
  if (verdict === "open") return "undecided"
  const isAsDeclared = verdict === "found" ? affected : verdict !== "bounded" && !affected
  if (isAsDeclared) return because === null ? "agrees" : "needless"
  if (because !== null) return "explained"
  return verdict === "bounded" ? "undecided" : "differs"
}

/** The bugs that can be compared with versions of their model, and for each other one the reason why not. */
export function selectComparableBugs(
  bugs: readonly Bug[],
  profiles: readonly Profile[],
): { readonly compared: readonly Bug[]; readonly leftOut: readonly { readonly id: string; readonly why: string }[] } {
  const versioned = new Set(profiles.map(({ system }) => system))
  const why = ({ model, system }: Bug): string | undefined => {
    if (!versioned.has(model)) return `there are no versions of the model ${model}`
    // A bug's `system` is the product that has it, where `kraft` means Kafka in KRaft mode. A profile's `system` is the
    // name of a model.
    const product = system === "kraft" ? "kafka" : system
    const isOf = (profile: Profile): boolean => profile.system === model && profile.name.startsWith(`${product}-`)
    return profiles.some(isOf) ? undefined : `the versions of the model ${model} are not of ${system}`
  }
  return {
    compared: bugs.filter((bug) => why(bug) === undefined),
    leftOut: bugs.flatMap((bug) => {
      const reason = why(bug)
      return reason === undefined ? [] : [{ id: bug.id, why: reason }]
    }),
  }
}
