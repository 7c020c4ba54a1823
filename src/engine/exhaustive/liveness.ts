// Checks `afterHealing` properties in an exhaustive search: from every reachable state, once faults and workload stop,
// every fair run must make the property true for good.
//
// The complete check (fair-runs.ts) is expensive and runs at the end. So the search first tries a single fair run from
// each early state (heal-row.ts). If that finds a violation, the complete check runs only on the earlier levels, to see
// whether a shorter one exists.

import { type HealingMode, isFairIn } from "../healing.ts"
import { newRowStateChecker } from "../memo/checkers.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { EnabledStep } from "../model.ts"
import { type AfterHealing, always, type Property } from "../property.ts"
import type { BoundHit } from "../report.ts"
import { newBoundHit } from "../verdict.ts"
import { readStates, sendCommand, tracePathToState } from "./commands.ts"
import type { UnconfirmedViolation } from "./confirm.ts"
import { newFairCycles } from "./fair-cycles.ts"
import { type FairGraph, newFairGraph } from "./fair-graph.ts"
import { maskBits, newFairRuns } from "./fair-runs.ts"
import { newRowHealer } from "./heal-row.ts"
import { reconstructSteps } from "./parts/path.ts"
import type { SharedBoard } from "./parts/shared-board.ts"
import { newRecordedGraph } from "./recorded-graph.ts"
import type { SearchThread } from "./thread.ts"

/** Searches for fair runs after which an `afterHealing` property does not hold. */
export interface LivenessCheck<S> {
  /**
   * Tries one fair run from each state with a number from `first`, where a level begins, to `end`. Returns true where the
   * search can end because a property is violated.
   */
  tryOneRunFromEach(first: number, end: number): boolean
  /** Checks every fair run from the states before the number `end`. */
  checkAll(end: number): void
  /**
   * After `tryOneRunFromEach` found a violation: checks every fair run from states on earlier levels, to find out whether
   * a shorter one exists. This stays unknown where memory ran out, since the rows of those states are gone.
   */
  certify(): void
  readonly found: readonly UnconfirmedViolation<S>[]
  /** The limit that stopped the checking of fair runs, or null. */
  readonly cut: BoundHit | null
  bytes(): number
}

export interface HealingLimits {
  readonly all: boolean
  readonly maxStates: number
  readonly shouldStop: () => boolean
  readonly memoryLeft: (needed: number) => number
  /** Called now and then with the number of states in the graph of fair runs. */
  readonly onFairStates: (count: number) => void
}

/** `tryOneRunFromEach` tries only states before this number. */
const triedMax = 20_000
/** A run that is tried ends after this many steps. It may continue forever, and is checked with all others at the end. */
const triedStepsMax = 2_000
/** How often the model's code may run before the other threads catch up. */
const shareEvery = 5_000
/** The limits are checked once in so many calls of `mayGoOn`. */
export const limitsCheckEvery = 256
/** States of the graph that `certify` may visit. */
const certifyMax = 200_000

/** Reports progress, and returns the limit that the work on a graph has reached, if any. */
export function findLimitHit(
  graph: FairGraph,
  { maxStates, shouldStop, memoryLeft, onFairStates }: HealingLimits,
): BoundHit | null {
  onFairStates(graph.count())
  if (shouldStop()) return newBoundHit("stopped")
  if (graph.count() > maxStates) return newBoundHit("states", maxStates)
  const needed = graph.bytes() / 2
  return memoryLeft(needed) < needed ? newBoundHit("memory") : null
}

/** Checks the fair runs after which everything heals, and those in which the faults stay. */
export function newLivenessCheck<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  properties: readonly Property<S>[],
  limits: HealingLimits,
): LivenessCheck<S> {
  const checks = [{}, { faultsStay: true } as const].flatMap((ending) => {
    const healing = properties.filter(
      (property): property is AfterHealing<S> =>
        property.kind === "afterHealing" && property.faultsStay === ending.faultsStay,
    )
    // A check keeps a set of properties in the bits of one number, so it takes at most `maskBits` of them.
    return Array.from({ length: Math.ceil(healing.length / maskBits) }, (_, at) => {
      const some = healing.slice(at * maskBits, (at + 1) * maskBits)
      return newEndingCheck(rowModel, thread, board, { ending, healing: some }, limits)
    })
  })
  return {
    tryOneRunFromEach: (first, end) => checks.some((check) => check.tryOneRunFromEach(first, end)),
    checkAll(end) {
      for (const check of checks) if (limits.all || checks.every(({ found }) => found.length === 0)) check.checkAll(end)
    },
    certify() {
      for (const check of checks) check.certify()
    },
    get found() {
      return checks.flatMap(({ found }) => found)
    },
    get cut() {
      return checks.find(({ cut }) => cut !== null)?.cut ?? null
    },
    bytes: () => checks.reduce((sum, check) => sum + check.bytes(), 0),
  }
}

/**
 * While the search continues, one fair run is tried from each state, which finds most violations after a few levels. When
 * all states are known, every fair run is checked. States are checked in the order in which they were found, so the first
 * violation is a shortest one.
 */
function newEndingCheck<S extends object>(
  rowModel: RowModel<S>,
  thread: SearchThread<S>,
  board: SharedBoard,
  { ending, healing }: { readonly ending: HealingMode; readonly healing: readonly AfterHealing<S>[] },
  limits: HealingLimits,
): LivenessCheck<S> {
  const { all, maxStates, shouldStop, memoryLeft } = limits
  const found: UnconfirmedViolation<S>[] = []
  // Checks the properties in one row, as if they were invariants. Its answers are the indices of the violated ones, counted from 1.
  const judge = newRowStateChecker(
    healing.map((property) => always<S>({ ...property, broken: (state) => property.broken(state) })),
    rowModel.catalogue,
    rowModel.recorder,
  )
  /** The queries of the actions that still run during this healing. */
  const fair = rowModel.transitions.queriesOf(isFairIn(ending))
  const healRow = newRowHealer(rowModel, triedStepsMax, fair)
  const growing = newFairGraph(rowModel, fair)
  let graph: FairGraph = growing
  /** The indices of the properties that have no violation yet. */
  let open = healing.map((_, index) => index)
  let checks = 0
  let cut: BoundHit | null = null
  /** How often the model's code had run when the other threads last caught up. */
  let shared = 0
  let statesMax = maxStates
  /** The property that a tried run has violated, and the number of the first state on the level where the run starts. */
  let tried: { readonly index: number; readonly levelStart: number } | undefined

  function mayGoOn(): boolean {
    if (checks % limitsCheckEvery === 0) cut ??= findLimitHit(graph, { ...limits, maxStates: statesMax })
    checks += 1
    return cut === null
  }

  function tryOneRunFromEach(first: number, end: number): boolean {
    let levelStart = first
    let start: Int32Array | undefined
    for (const state of readStates(thread, board, first, Math.min(end, triedMax))) {
      // After a resume, several levels come at once. A state whose parent is on this level begins the next one.
      if (state.parent >= levelStart) levelStart = state.global
      share()
      if (open.length === 0 || shouldStop() || memoryLeft(0) <= 0) break
      start = thread.rowOf(state, start)
      const { row, steps, settled } = healRow(start)
      if (!settled) continue
      const count = judge.lookUp(row)
      const [answer = 0] = judge.answers.slice(0, count).sort()
      if (count === 0 || !open.includes(answer - 1)) continue
      tried = { index: answer - 1, levelStart }
      report(answer - 1, state.global, steps, [], null)
      if (!all) return true
    }
    return false
  }

  /**
   * Lets the threads that have joined learn the answers that the tried runs have added to the memos. Their copies take memory, so this
   * happens regularly, and the next check of the memory notices it in time.
   */
  function share(): void {
    const { evaluations } = rowModel.transitions.memo.counts
    if (board.isAlone || evaluations < shared + shareEvery) return
    shared = evaluations
    sendCommand(thread, board, "catchUp")
  }

  /** The index in the growing graph of each state before `end`. */
  function* addStates(end: number): Iterable<number> {
    let row: Int32Array | undefined
    for (const state of readStates(thread, board, 0, end)) {
      row = thread.rowOf(state, row)
      yield growing.add(row)
    }
  }

  function checkAll(end: number): void {
    const { kernel } = thread
    // If the kernel has logged the edges of all these states, they need not be computed again.
    if (kernel?.edgeLog?.stateCount === end && kernel.store.count === end)
      graph = newRecordedGraph(rowModel, kernel.edgeLog, (state) => kernel.rowOf(state), ending, fair)
    const runs = newFairRuns(graph, newFairCycles(rowModel.transitions.steps.list), judge, mayGoOn)
    let global = 0
    for (const root of graph === growing ? addStates(end) : countTo(end)) {
      const mask = open.length === 0 ? null : runs.brokenFrom(root)
      if (mask === null) break
      for (const index of open) {
        if ((mask & (1 << index)) === 0) continue
        const { way, loop } = runs.runFrom(root, index)
        report(index, global, way, loop, true)
      }
      if (found.length > 0 && !all) break
      global += 1
    }
  }

  function certify(): void {
    const [candidate] = found
    if (candidate === undefined || tried === undefined || all || thread.store.identity === "fingerprints") return
    const { index, levelStart } = tried
    statesMax = certifyMax
    open = [index]
    found.length = 0
    checkAll(levelStart)
    if (found.length === 0) found.push({ ...candidate, shortest: cut === null ? true : null })
  }

  /** Records a violation of the property `index` from the state `global`. `shortest` is null if a shorter one may exist. */
  function report(
    index: number,
    global: number,
    healed: readonly number[],
    loop: readonly number[],
    shortest: true | null,
  ): void {
    if (!open.includes(index) || (found.length > 0 && !all)) return
    open = open.filter((other) => other !== index)
    const named = (steps: readonly number[]) =>
      steps.map((step) => rowModel.transitions.steps.list[step] as EnabledStep<S>)
    found.push({
      property: healing[index] as AfterHealing<S>,
      steps: reconstructSteps(rowModel, undefined, tracePathToState(thread, board, global)),
      healing: named(healed),
      loop: named(loop),
      shortest,
    })
  }

  return {
    tryOneRunFromEach,
    checkAll,
    certify,
    found,
    get cut() {
      return cut
    },
    bytes: () => graph.bytes(),
  }
}

function* countTo(end: number): Iterable<number> {
  for (let number = 0; number < end; number += 1) yield number
}
