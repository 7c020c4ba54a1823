import { invariant, OtherThreadFailed, QuorateError } from "../../support/errors.ts"
import { actionCoverage, affordable } from "../budgets.ts"
import { checkProperties } from "../check-model.ts"
import { checkOptions } from "../check-options.ts"
import { firstUnsafe } from "../first-unsafe.ts"
import { newJudge } from "../judge.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { Model, Step } from "../model.ts"
import type { AfterHealing, Property } from "../property.ts"
import type { BoundHit, ExhaustiveReport, Violation } from "../report.ts"
import { byProperty, type Outcome, overall } from "../verdict.ts"
import { beginning, type Limits, type SearchResult, searchBreadthFirst } from "./breadth-first.ts"
import { checkpointBytes, resume, type SavedSearch } from "./checkpoint.ts"
import { readHeader, savedIdentity, searchIdentity } from "./checkpoint-header.ts"
import { command, ordinalsTo } from "./commands.ts"
import { type Breach, confirm } from "./confirm.ts"
import { type Finding, isGoal } from "./findings.ts"
import { newLivenessCheck } from "./liveness.ts"
import type { ExhaustiveOptions } from "./options.ts"
import { stepsOfPath } from "./parts/path.ts"
import { fail, failureOf, StoppedAtStart } from "./parts/shared-meeting.ts"
import { asymmetry, symmetriesOf } from "./parts/symmetry.ts"
import { inOrderOf } from "./saved-actions.ts"
import { newSharedMemory, type SharedMemory } from "./shared-memory.ts"
import { setUpThread, sizesOf } from "./thread-setup.ts"

const defaults = {
  depth: Number.POSITIVE_INFINITY,
  maxStates: 100_000_000,
  all: false,
  symmetry: false,
  healing: true,
  verify: false,
  of: "",
  kernelBytes: Number.POSITIVE_INFINITY,
  memoryLeft: () => Number.POSITIVE_INFINITY,
  shouldStop: () => false,
  onProgress: () => {},
} as const satisfies Omit<Required<ExhaustiveOptions>, "crew" | "checkpoint">

type Resolved = Required<Omit<ExhaustiveOptions, "crew" | "checkpoint">> &
  Pick<ExhaustiveOptions, "crew" | "checkpoint">

/**
 * Visits every reachable state, breadth first, so the first counterexample is a shortest one. Step properties are checked on
 * every step, including steps to known states. `afterHealing` is checked on every fair run from every state.
 * @example const { verdict, violation } = exhaustive(model, [invariant], { depth: 20 })
 */
export function exhaustive<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: ExhaustiveOptions = {},
): ExhaustiveReport {
  const resolved: Resolved = { ...defaults, ...options }
  checkOptions({ depth: resolved.depth, maxStates: resolved.maxStates })
  checkProperties(properties)
  const { crew, healing } = resolved
  const judged = properties.filter(({ kind }) => healing || kind !== "afterHealing")
  if (resolved.symmetry) refuseAsymmetry(model, judged)
  const load = resolved.checkpoint?.load
  const saved = load && { header: readHeader(load), load }
  const searchedModel = inOrderOf(affordable(model), saved ? savedIdentity(saved.header).actions : [])
  const search: Search<S> = { model, searchedModel, properties, judged, saved }
  const names = searchedModel.actions.map(({ name }) => name)
  const memory = crew && newSharedMemory(sizesOf(searchedModel, judged, crew.threads), resolved.kernelBytes, names)
  if (memory !== undefined)
    crew?.start(
      memory,
      judged.map(({ name }) => name),
    )
  try {
    return lead(search, resolved, memory)
  } catch (error) {
    if (memory === undefined) throw error
    if (error instanceof OtherThreadFailed) throw failureOf(memory)
    fail(memory, error)
    if (error instanceof StoppedAtStart) return lead(search, { ...resolved, shouldStop: () => true }, undefined)
    throw error
  }
}

interface Search<S extends object> {
  readonly model: Model<S>
  /** The model without actions that have no budget. Its actions are in the order of the saved search, if there is one. */
  readonly searchedModel: Model<S>
  readonly properties: readonly Property<S>[]
  readonly judged: readonly Property<S>[]
  readonly saved: SavedSearch | undefined
}

function lead<S extends object>(
  search: Search<S>,
  options: Resolved,
  memory: SharedMemory | undefined,
): ExhaustiveReport {
  const { model, searchedModel, properties, judged, saved } = search
  const { all, checkpoint } = options
  const { rowModel, canon, board, thread } = setUpThread(searchedModel, judged, options, memory, 0)
  const liveness = newLivenessCheck(rowModel, thread, board, judged, {
    ...options,
    onFairStates: (fairStates) => {
      const { distinct, generated, depth } = searched
      options.onProgress({ runs: 0, steps: 0, distinct, generated, depth, frontier: 0, fairStates })
    },
  })
  const of = searchIdentity(searchedModel, judged, options)
  const limits: Limits = {
    ...options,
    joining: options.crew ?? {},
    onLevel: (first, end) => liveness.tryOneRunFromEach(first, end),
    onPause: (pause, isLast) => {
      if (checkpoint === undefined || thread.store.identity !== "rows" || !(isLast || checkpoint.isDue())) return
      const { expanded, distinct } = pause.position
      if (expanded === from?.expanded && distinct === from.distinct) return
      checkpoint.save(checkpointBytes(rowModel, thread, board, of, pause))
    },
  }
  const from = saved && resume(rowModel, thread, board, of, saved, canon)
  const searched = searchBreadthFirst(rowModel, thread, board, limits, from ?? beginning)
  const isWhole = searched.bounds.every(({ bound }) => bound === "depth") && !searched.usesFingerprints
  const mayJudge =
    isWhole && (all || (searched.findings.every((finding) => isGoal(rowModel, finding)) && liveness.found.length === 0))
  if (mayJudge) liveness.judgeAll(searched.distinct)
  else liveness.certify()
  const broken = searched.findings.flatMap((finding) => {
    const property = propertyOf(rowModel, finding)
    if (property.kind === "sometimes") return []
    const isWanted = (before: S, after: S, step: Step) =>
      property.kind !== "alwaysNext" || property.broken(before, after, step) !== null
    return [{ property, steps: stepsOfPath(rowModel, canon, ordinalsTo(thread, board, finding), isWanted) }]
  })
  const order = (breach: Breach<S>): number => properties.indexOf(breach.property)
  const violations = [...liveness.found, ...broken]
    .sort((a, b) => a.steps.length - b.steps.length || order(a) - order(b))
    .slice(0, all ? undefined : 1)
    .map((breach) => confirm(model, breach))
    // Healing runs ahead of the search, through states that it has not checked yet.
    .map((one) => {
      if (all || one.healing === undefined) return one
      return firstUnsafe(model, newJudge(properties), [...one.steps, ...one.healing]) ?? one
    })
  command(thread, board, "stop")
  const more = {
    ...options,
    moreBytes: liveness.bytes(),
    workers: board.threads,
    isHealingJudged: mayJudge && liveness.cut === null,
    bounds:
      mayJudge && liveness.cut !== null
        ? [...searched.bounds, { ...liveness.cut, of: "fairRuns" } as const]
        : searched.bounds,
  }
  return reportOf(rowModel, search, searched, violations, more)
}

function refuseAsymmetry<S extends object>(model: Model<S>, properties: readonly Property<S>[]): void {
  const reason = asymmetry(model, properties)
  if (reason !== null) throw new QuorateError("USAGE", `symmetry cannot be used here: ${reason}`)
}

function propertyOf<S extends object>(
  { invariants, stepProperties, deadlock }: RowModel<S>,
  { property }: Finding,
): Exclude<Property<S>, AfterHealing<S>> {
  const all = [...invariants, ...stepProperties, ...(deadlock === undefined ? [] : [deadlock])]
  const found = all[property]
  invariant(found, `no property has the number ${property}`)
  return found
}

interface More {
  readonly moreBytes: number
  readonly workers: number
  readonly isHealingJudged: boolean
  readonly bounds: readonly BoundHit[]
}

function reportOf<S extends object>(
  rowModel: RowModel<S>,
  { model, properties }: Search<S>,
  searched: SearchResult,
  violations: readonly Violation[],
  { all, healing, symmetry, moreBytes, workers, isHealingJudged, bounds }: Resolved & More,
): ExhaustiveReport {
  const { distinct, generated, expanded, taken, represented, ends, maxOutDegree, kilobytes } = searched
  const clean = cleanBy(searched.bounds)
  const goals = searched.findings
    .map((finding) => propertyOf(rowModel, finding))
    .filter(({ kind }) => kind === "sometimes")
  const livenessVerdict = isHealingJudged ? clean : "undecided"
  const outcome: Outcome = {
    clean,
    violations,
    reached: new Map(goals.map(({ name }) => [name, 1])),
    healing: healing ? livenessVerdict : "not-judged",
    wentOn: all && searched.expanded === distinct,
  }
  const [violation] = violations
  const times = new Map(rowModel.model.actions.map(({ name }, index) => [name, taken[index]]))
  return {
    engine: "exhaustive",
    verdict: overall(properties, outcome),
    states: { distinct, generated },
    depth: Math.max(searched.depth, ...violations.map(({ length }) => length + 1)),
    properties: byProperty(properties, outcome),
    ...(violation && { violation }),
    violations,
    bounds,
    ...(violation === undefined && { provedDepth: searched.depth }),
    coverage: actionCoverage(
      model,
      (name) => times.get(name) ?? 0,
      (name) => times.get(name) === 0,
    ),
    graph: { expanded, outDegree: { mean: (generated - 1) / Math.max(1, expanded), max: maxOutDegree }, ends },
    ...(symmetry && { symmetry: { of: symmetriesOf(rowModel.model).map(({ of }) => of), represented } }),
    ...(searched.usesFingerprints && { fingerprints: { odds: oddsOf(distinct) } }),
    workers,
    bytesPerState: Math.round((kilobytes * 1_024 + moreBytes) / distinct),
    learned: { asked: searched.evaluations, of: searched.lookUps * rowModel.transitions.queryCount },
  }
}

function cleanBy(bounds: readonly BoundHit[]): Outcome["clean"] {
  if (bounds.length === 0) return "holds"
  return bounds.every(({ bound }) => bound === "depth") ? "holds-to-bound" : "undecided"
}

/** The probability that two of so many states have the same 64 bits of hash, if hashes are random. */
const oddsOf = (states: number): number => -Math.expm1(-(states * (states - 1)) / 2 ** 65)
