// One check of an adapter: its runs until the first new failure, the shrinking of that, and the report.
//
// Invariants: a run depends only on the plan and its number. Workers take the runs in order, and results are counted in order, up to
// the first failure. So with a deterministic adapter, the number of workers changes no result.

import { invariant } from "../../support/errors.ts"
import { describeFileError } from "../../support/file.ts"
import { formatCount } from "../../support/text.ts"
import { listCheckedOperations } from "../cluster/events.ts"
import { TooManyOutcomes } from "../cluster/oracle.ts"
import { runCluster } from "../cluster/run.ts"
import { listSeldomReached, listStepsWithoutEffect, listUnreached } from "../nodes/report/coverage.ts"
import { newNodeReplay, replayWrittenRun } from "../nodes/run/replay.ts"
import { runNodes } from "../nodes/run/run.ts"
import { isEventOffered, newRecovery } from "../nodes/simulate/events.ts"
import { type AdapterConnection, AdapterError, adapterTimeoutDefault } from "../protocol/connection.ts"
import type { NodeRun } from "../protocol/node-types.ts"
import { adapterRules, RuleViolation, raftStateRules } from "../protocol/rules.ts"
import { listNodeOperations } from "../protocol/steps.ts"
import type { ImplementationOptions } from "../protocol/types.ts"
import {
  type AdapterEvents,
  type AdapterReport,
  type AdapterRun,
  type AdapterRunLimits,
  addCount,
  type FinishedAdapterRun,
  newRunCounts,
} from "../result/finished-run.ts"
import { describeNondeterminism } from "./determinism.ts"
import { KnownFailures, type KnownHits } from "./known.ts"
import { type AdapterPlan, planAdapterRuns, replayRuns } from "./plan.ts"
import { ReplayTally } from "./replay-tally.ts"
import { formatAdapterError, formatAdapterReport } from "./report.ts"
import { saveAdapterRun } from "./saved-run.ts"
import { countSteps, hangs, shrinkFailure } from "./shrink-failure.ts"
import { findMissingForRule, listUnusedInputNotes, refuseIdleOptions } from "./unused-input.ts"

/** So many runs of a check are made twice, to see whether the adapter is deterministic. */
const repeatedRuns = 10
/**
 * Each worker gets so many runs ahead of the oldest one, which may be slow because it is about to report a stall. The lead is also
 * at most the number of runs that have passed, so that an early failure shares the time with few others.
 */
const leadMax = 4
/** Labels that are no message types must not fill the memory. */
const countedNamesMax = 50
/** Each detour around a known failure makes the run again from its start. */
const detoursMax = 4
/** If known failures cut more of the runs short, a pass would say too little. */
const cutShortShareMax = 0.9

/** About the steps of a passing run, for a check that has had none. */
const usualStepCount = 500
/** Shrinking waits for each response of a program. A step then takes about so many times as long as beside other clusters. */
const roundTripCost = 3

/** A run of the search. Its failure is a new one. */
type SearchedRun = FinishedAdapterRun & { readonly hits?: KnownHits }

const notes = {
  passedReplay:
    "The bug may remain: timing or elections may differ in a replay. To repeat it more, raise runs (--runs).",
  passedAgain: "The adapter is not deterministic: the same events did not fail a second time.",
  notAlone:
    "A run failed beside other clusters, and passed alone. Give each cluster its own state and randomness, or leave out manyClusters. The failure was:",
  mostlyCutShort:
    "Known failures cut nearly all runs short, so little else was checked. Fix them, or leave out the operation that they need.",
  withoutFault:
    "This rule also fails without any fault, so check the adapter first. Does each step do all work that is ready, does the status report it, and does a write get its response?",
  stateWithoutFault:
    "This rule also fails without any fault, so check the field raft of the status first. Its indexes count from 1, and its terms begin after snapshotIndex.",
  nextWrite: "If followers learn of a commit only with the next write, set commitsWithNextWrite in the adapter.",
  rotation:
    "If your protocol changes its leader by design, leave out the rule with skipRules (--skip-rule leader-stays).",
} as const

/**
 * One check of one adapter, from its options to its report. `run` first replays the known failures, then makes the
 * planned runs until one has a new failure, and then shrinks and saves that run.
 *
 * Invariants:
 * - `#runCount` runs have been counted, and they are the first ones of the plan, whichever worker made them.
 * - The verdict is `passed` only if all planned runs were made, or a budget without a number of runs was used up.
 */
export class AdapterCheck {
  /** One for each worker. The first also shrinks. */
  readonly #connections: readonly [AdapterConnection, ...AdapterConnection[]]
  readonly #options: ImplementationOptions
  readonly #plan: AdapterPlan
  readonly #limits: AdapterRunLimits
  readonly #counts = newRunCounts()
  readonly #known = new KnownFailures()
  readonly #notes = new Set<string>()
  readonly #sizes = new Set<number>()
  readonly #replay: ReplayTally | undefined
  #runCount = 0
  #isUndecided = false
  /** The note that says where the adapter was not deterministic. */
  #nondeterminism: string | undefined

  constructor(connections: readonly [AdapterConnection, ...AdapterConnection[]], options: ImplementationOptions) {
    this.#plan = planAdapterRuns(connections[0], options)
    this.#connections = connections
    this.#options = options
    this.#limits = {
      timeout: options.timeout ?? adapterTimeoutDefault,
      shouldStop: options.shouldStop ?? (() => false),
      skipRules: options.skipRules ?? [],
    }
    if (options.replay !== undefined) this.#replay = new ReplayTally(this.#plan.runAt(0), (event) => this.#lacks(event))
  }

  async run(): Promise<AdapterReport> {
    const { runCount } = this.#plan
    const { replay, budget } = this.#options
    const [first] = this.#connections
    for (const [file, run] of this.#plan.known) this.#known.add(file, await this.#replayKnown(file, run))
    // A known failure that ends the program would end the runs of all its clusters.
    const usable = this.#connections.filter(({ isSibling }) => !(isSibling && first.hasEnded?.()))
    const failed = await this.#search(replay === undefined ? usable : [first], runCount, budget)
    if (failed) return this.#report(await this.#examine(failed))
    if (this.#limits.shouldStop()) this.#leaveUndecided("The check was stopped before its end.")
    if (!this.#isUndecided && this.#runCount < runCount && Number.isFinite(runCount))
      this.#leaveUndecided(`The budget ended before all ${formatCount(runCount, "run")} were made.`)
    if (this.#replay && !this.#isUndecided) this.#judgeReplay(this.#replay)
    if (this.#known.cutShortCount > cutShortShareMax * this.#runCount) this.#leaveUndecided(notes.mostlyCutShort)
    return this.#report(undefined)
  }

  async #replayKnown(file: string, run: AdapterRun): Promise<FinishedAdapterRun> {
    this.#options.onProgress?.(`replaying ${file}`)
    // Only an adapter for a whole cluster may have real timers.
    for (let left = run.subject === "nodes" ? 1 : replayRuns; ; left -= 1) {
      const finished = await this.#makeRun(this.#connections[0], run, newNodeReplay(false))
      const { failure } = finished
      if (failure instanceof AdapterError) {
        failure.message += `\nThat was in the known run ${file}. Only a violation can be a known failure.`
        throw failure
      }
      if (failure || left === 1 || this.#limits.shouldStop()) return finished
    }
  }

  /**
   * Makes the runs below the number `end` that are not counted yet, one at a time on each connection, and returns the
   * first that fails. Runs finish in any order, so each waits in `uncounted` until all earlier ones are counted.
   */
  async #search(
    connections: readonly AdapterConnection[],
    end: number,
    seconds = Number.POSITIVE_INFINITY,
  ): Promise<FinishedAdapterRun | undefined> {
    const { runCount, runAt } = this.#plan
    const { shouldStop } = this.#limits
    const deadline = performance.now() + 1000 * seconds
    const total = Number.isFinite(runCount) ? ` of ${runCount}` : ""
    const uncounted = new Map<number, SearchedRun>()
    const unfinished = new Map<number, Promise<unknown>>()
    const firstNumber = this.#runCount
    let begun = firstNumber
    /** The first run that has failed so far. Later ones are given up. */
    let failedAt = Number.POSITIVE_INFINITY
    const errors: unknown[] = []
    let isOver = false

    const makeRun = async (connection: AdapterConnection, number: number): Promise<void> => {
      const planned = runAt(number)
      this.#options.onProgress?.(`run ${number + 1}${total}, with ${formatCount(planned.nodes, "node")}`)
      const first = await this.#makeSearchRun(connection, planned, {
        ...this.#limits,
        shouldStop: () => number > failedAt || shouldStop(),
        forgetsSteps: number >= repeatedRuns,
      })
      const isRepeated = number < repeatedRuns && number < failedAt && !first.failure && !first.hits?.endedBy.length
      const again = isRepeated ? await this.#repeat(connection, first) : undefined
      const finished = again?.failure && (await this.#matchKnown(connection, again)).length === 0 ? again : first
      if (number > failedAt || (shouldStop() && finished.failure instanceof AdapterError)) return
      if (finished.failure) failedAt = number
      isOver ||= finished.failure !== undefined || performance.now() > deadline
      invariant(number >= this.#runCount, "a run was counted before it had finished")
      uncounted.set(number, finished)
      for (let next = uncounted.get(this.#runCount); next && !next.failure; next = uncounted.get(this.#runCount)) {
        uncounted.delete(this.#runCount)
        this.#count(next)
      }
    }
    const work = async (connection: AdapterConnection): Promise<void> => {
      while (!isOver && begun < end && !(begun > firstNumber && shouldStop())) {
        const oldest = unfinished.get(this.#runCount)
        if (oldest && begun - this.#runCount > Math.min(this.#runCount, leadMax * connections.length)) {
          await oldest
          continue
        }
        const number = begun
        begun += 1
        const running = makeRun(connection, number).finally(() => unfinished.delete(number))
        unfinished.set(number, running)
        await running
      }
    }
    const giveUp = (error: unknown): void => {
      isOver = true
      if (error instanceof TooManyOutcomes) this.#leaveUndecided(error.message)
      else if (!shouldStop()) errors.push(error)
    }
    await Promise.all(connections.map((connection) => work(connection).catch(giveUp)))
    invariant(this.#runCount <= failedAt, "a run was counted after the first failure")
    const failed = [...uncounted].sort(([a], [b]) => a - b).find(([, { failure }]) => failure)?.[1]
    if (failed === undefined && errors.length > 0) throw errors[0]
    if (failed && connections[1]?.isSibling && begun > firstNumber + 1) return this.#confirmAlone(failed, begun)
    if (failed) this.#count(failed)
    return failed
  }

  /**
   * Repeats the uncounted runs on a single cluster, after one failed beside others in the same program. That run may be
   * innocent: if a program ends or hangs, all its runs fail, and its clusters may also share state by mistake.
   */
  async #confirmAlone({ failure }: FinishedAdapterRun, end: number): Promise<FinishedAdapterRun | undefined> {
    const again = await this.#search(this.#connections.slice(0, 1), end)
    if (again === undefined) this.#leaveUndecided(`${notes.notAlone}\n${failure?.message}`)
    return again
  }

  /** Goes around known failures where it can. The run that it returns has none of them, so it replays and shrinks on its own. */
  async #makeSearchRun(
    connection: AdapterConnection,
    planned: AdapterRun,
    limits: AdapterRunLimits,
  ): Promise<SearchedRun> {
    if (this.#options.replay !== undefined)
      return this.#makeRun(
        connection,
        planned,
        this.#plan.violated === undefined ? replayWrittenRun : newNodeReplay(true),
      )
    const files: string[] = []
    let finished = await this.#makeRun(connection, planned, runNodes, limits)
    for (let detours = 0; ; detours += 1) {
      const matching = await this.#matchKnown(connection, finished)
      files.push(...matching)
      if (matching.length === 0 || finished.detour === undefined || detours === detoursMax) {
        const failure = matching.length === 0 ? finished.failure : undefined
        return { ...finished, failure, hits: { files, endedBy: matching } }
      }
      finished = await this.#makeRun(connection, finished.detour, runNodes, limits)
    }
  }

  #matchKnown(connection: AdapterConnection, finished: FinishedAdapterRun): Promise<readonly string[]> {
    return this.#known.match(finished, (run) => this.#makeRun(connection, run))
  }

  /** Throws if the cluster does not start. */
  async #makeRun(
    connection: AdapterConnection,
    run: AdapterRun,
    makeNodeRun: ReturnType<typeof newNodeReplay> = runNodes,
    limits = this.#limits,
  ): Promise<FinishedAdapterRun> {
    async function addLog(error: unknown): Promise<void> {
      if (error instanceof AdapterError) error.message += (await connection.readLog?.()) ?? ""
    }
    try {
      const finished = await (run.subject === "nodes"
        ? makeNodeRun(connection, run, limits)
        : runCluster(connection, run, limits))
      await addLog(finished.failure)
      return finished
    } catch (error) {
      await addLog(error)
      throw error
    }
  }

  /** Makes a run again if it should be deterministic, and notes if it is not. */
  async #repeat(connection: AdapterConnection, first: FinishedAdapterRun): Promise<FinishedAdapterRun | undefined> {
    if (first.listSteps === undefined || this.#limits.shouldStop()) return undefined
    const again = await this.#makeRun(connection, first.run).catch(() => undefined)
    // Another cluster may have ended the program.
    const isCutShort = this.#limits.shouldStop() || (connection.sharesProgram && again?.failure && !first.failure)
    if (again === undefined || isCutShort) return again
    // The steps of a counterexample are the more useful ones to name.
    if (this.#nondeterminism === undefined || first.failure)
      this.#nondeterminism = describeNondeterminism(first, again) ?? this.#nondeterminism
    return again
  }

  /**
   * Checks that the shrunk failure is deterministic, by comparing the steps of two runs. A failure that shrinking could
   * not improve may have forgotten its steps, and then needs one more run to get them.
   */
  async #repeatFailure(failed: FinishedAdapterRun): Promise<void> {
    const [connection] = this.#connections
    const withSteps = failed.listSteps ? failed : await this.#makeRun(connection, failed.run).catch(() => undefined)
    if (withSteps === undefined) return
    await this.#repeat(connection, withSteps)
    if (withSteps.failure === undefined && !this.#limits.shouldStop()) this.#nondeterminism ??= notes.passedAgain
  }

  #leaveUndecided(reason: string): void {
    this.#isUndecided = true
    this.#notes.add(reason)
  }

  #count(finished: SearchedRun): void {
    const { counts, run, notes: ofRun, hits } = finished
    if (this.#runCount === 0 && !finished.failure)
      refuseIdleOptions(this.#limits.skipRules ?? [], this.#connections[0], counts)
    this.#runCount += 1
    if (hits) this.#known.count(hits)
    this.#sizes.add(run.nodes)
    for (const note of ofRun) this.#notes.add(note)
    for (const kind of ["operations", "seen", "messages", "coverage"] as const) {
      const sums = this.#counts[kind]
      for (const [name, count] of counts[kind])
        addCount(sums, sums.has(name) || sums.size < countedNamesMax ? name : "others", count)
    }
    this.#replay?.count(finished)
  }

  #lacks(event: AdapterEvents[number]): boolean {
    const { has, settings } = this.#connections[0]
    if (settings && "id" in event) return !isEventOffered({ has, settings }, event)
    return this.#listOperations().includes(event.op) && !has(event.op)
  }

  /** A replay without a failure is undecided if its rule was not checked, or if no run had all the saved events. */
  #judgeReplay(tally: ReplayTally): void {
    for (const note of tally.listNotes()) this.#notes.add(note)
    const { violated = "" } = this.#plan
    const missing = findMissingForRule(violated, this.#connections[0], this.#counts)
    if (missing !== undefined)
      this.#leaveUndecided(`The saved run violated ${violated}, which is checked only if the adapter has ${missing}.`)
    if (tally.wholeRunCount === 0) this.#isUndecided = true
    else if (this.#connections[0].subject !== "nodes") this.#notes.add(notes.passedReplay)
  }

  /** Shrinks and saves a failure. An error of the adapter is then thrown. */
  async #examine(failed: FinishedAdapterRun): Promise<AdapterReport["difference"]> {
    const { replay } = this.#options
    const [connection] = this.#connections
    const canShrink = replay === undefined && !hangs(failed) && !isTooLarge(failed)
    const shrunk = canShrink ? await this.#shrink(failed) : await this.#findHangingStep(failed)
    const { failure, run } = shrunk
    const file = replay ?? this.#save(shrunk)
    if (!(failure instanceof RuleViolation)) {
      if (failure) failure.message += formatAdapterError(shrunk, file, connection.isProgram)
      throw failure
    }
    if (run.subject === "nodes") await this.#repeatFailure(shrunk)
    if (run.subject === "nodes" && replay === undefined) await this.#adviseOn(run, failure)
    for (const note of this.#known.explainMismatches(shrunk)) this.#notes.add(note)
    return {
      rule: failure.rule,
      explanation: adapterRules[failure.rule],
      ...(failure.message !== "" && { detail: failure.message }),
      run,
      shrunkFrom: failed.run.events.length,
      timeline: shrunk.buildTimeline(),
      ...(file !== undefined && { file }),
    }
  }

  /** A request has several steps, so the run is made once more with one step in each. That takes another timeout. */
  async #findHangingStep(failed: FinishedAdapterRun): Promise<FinishedAdapterRun> {
    if (!hangs(failed) || !failed.endsInBatch) return failed
    this.#options.onProgress?.("a request has timed out; looking for its step that hangs")
    const limits = { ...this.#limits, splitsLastEvent: true }
    const again = await this.#makeRun(this.#connections[0], failed.run, runNodes, limits).catch(() => undefined)
    return again !== undefined && hangs(again) ? again : failed
  }

  /**
   * Makes a run without any fault. If that violates the same rule, a note says that the adapter or a setting is a
   * likelier cause than the library.
   */
  async #adviseOn(run: NodeRun, { rule }: RuleViolation): Promise<void> {
    if (rule === "no-flood") return
    const [connection] = this.#connections
    const events = [{ ...newRecovery(1, run.nodes), idle: true, count: 2, finishes: run.events.at(-1)?.finishes }]
    const calm = await this.#makeRun(connection, { ...run, events }).catch(() => undefined)
    if (!(calm?.failure instanceof RuleViolation) || calm.failure.rule !== rule) return
    this.#notes.add(raftStateRules.some((one) => one === rule) ? notes.stateWithoutFault : notes.withoutFault)
    if (rule === "every-node-catches-up" && !connection.settings?.commitsWithNextWrite) this.#notes.add(notes.nextWrite)
    if (rule === "leader-stays") this.#notes.add(notes.rotation)
  }

  #save({ run, failure }: FinishedAdapterRun): string | undefined {
    const violated = run.subject === "nodes" && failure instanceof RuleViolation ? failure.rule : undefined
    try {
      return saveAdapterRun({ run, violated }, this.#options.save)
    } catch (error) {
      this.#notes.add(`The run could not be saved: ${describeFileError(error)}`)
      return undefined
    }
  }

  #shrink(failed: FinishedAdapterRun): Promise<FinishedAdapterRun> {
    const { shrinkRuns, runCount, runAt } = this.#plan
    const [connection] = this.#connections
    const firstOther = this.#runCount
    return shrinkFailure(failed, {
      runsMax: shrinkRuns,
      stepsMax: this.#options.shrinkRuns === undefined ? this.#estimatePassingSteps(failed) : Number.POSITIVE_INFINITY,
      *listOtherRuns() {
        for (let number = firstOther; number < runCount; number += 1) yield runAt(number)
      },
      makeRun: (run, patience) => {
        this.#options.onProgress?.(`shrinking a failure; trying ${formatCount(run.events.length, "event")}`)
        return this.#makeRun(connection, run, runNodes, { ...this.#limits, patience })
      },
      isKnown: async (finished) => (await this.#matchKnown(connection, finished)).length > 0,
      shouldStop: this.#limits.shouldStop,
      addNote: (note) => this.#notes.add(note),
    })
  }

  /** How many steps shrinking can take in the time of a default check that passes. */
  #estimatePassingSteps(failed: FinishedAdapterRun): number {
    const passedSteps = countSteps({ counts: this.#counts }) - countSteps(failed)
    const stepsOfRun = this.#runCount > 1 ? passedSteps / (this.#runCount - 1) : usualStepCount
    return (stepsOfRun * this.#plan.usualRunCount) / (this.#connections[0].sharesProgram ? roundTripCost : 1)
  }

  #listOperations(): readonly string[] {
    const { subject, settings } = this.#connections[0]
    return subject === "nodes" ? listNodeOperations(settings) : listCheckedOperations(subject)
  }

  #report(difference: AdapterReport["difference"]): AdapterReport {
    const { subject, has, settings } = this.#connections[0]
    const { operations, seen, messages, coverage } = this.#counts
    const { shard, replay, skipRules = [] } = this.#options
    const all = this.#listOperations()
    const used = all.filter((op) => operations.has(op))
    const withoutDifference = this.#isUndecided ? "undecided" : "passed"
    const report: Omit<AdapterReport, "text"> = {
      verdict: difference ? "violated" : withoutDifference,
      subject,
      nodes: this.#plan.nodes.filter((size) => difference || this.#isUndecided || this.#sizes.has(size)),
      seed: this.#plan.seed,
      runs: this.#runCount,
      operations: Object.fromEntries(used.map((op) => [op, operations.get(op) ?? 0])),
      ...(subject === "nodes" && { seen: Object.fromEntries(seen), messages: Object.fromEntries(messages) }),
      leftOut: all.filter((op) => !has(op)),
      unused: all.filter((op) => has(op) && !used.includes(op)),
      ...(subject === "nodes" &&
        !difference &&
        replay === undefined && {
          neverReached: listUnreached(coverage, { has, settings }),
          seldomReached: listSeldomReached(coverage, { has, settings }),
          withoutEffect: listStepsWithoutEffect(coverage, { has, settings }),
        }),
      ...(this.#replay?.skippedEvents.size && { skippedEvents: [...this.#replay.skippedEvents] }),
      ...(skipRules.length > 0 && { skippedRules: skipRules }),
      ...(this.#plan.known.size > 0 && { known: this.#known.list(), cutShort: this.#known.cutShortCount }),
      notes: [
        ...(this.#nondeterminism === undefined ? [] : [this.#nondeterminism]),
        ...this.#notes,
        ...listUnusedInputNotes(this.#connections[0]),
        ...(shard ? [`These are the runs of shard ${shard.index}/${shard.count}.`] : []),
      ],
      ...(difference && { difference }),
    }
    return { ...report, text: formatAdapterReport(report, settings) }
  }
}

const isTooLarge = ({ failure }: FinishedAdapterRun): boolean => failure instanceof AdapterError && failure.isTooLarge
