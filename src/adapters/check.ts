// One check of an adapter: its runs until the first new failure, the shrinking of that, and the report.
//
// Invariants: a run depends only on the plan and its number. Workers take the runs in order, and results are counted in order, up to
// the first failure. So with a deterministic adapter, the number of workers changes no result.

import { invariant } from "../support/errors.ts"
import { describeFileError } from "../support/file.ts"
import { formatCount } from "../support/text.ts"
import { listCheckedOperations } from "./cluster/events.ts"
import { TooManyOutcomes } from "./cluster/oracle.ts"
import { runCluster } from "./cluster/run.ts"
import { type AdapterConnection, AdapterError, adapterTimeoutDefault } from "./connection.ts"
import {
  type AdapterEvents,
  type AdapterReport,
  type AdapterRun,
  type AdapterRunLimits,
  addCount,
  type FinishedAdapterRun,
  newRunCounts,
} from "./finished-run.ts"
import { KnownFailures, type KnownHits } from "./known.ts"
import { listStepsWithoutEffect, listUnreached } from "./nodes/coverage.ts"
import { newRecovery } from "./nodes/events.ts"
import { listNodeOperations } from "./nodes/protocol.ts"
import { replayNodes } from "./nodes/replay.ts"
import { runNodes } from "./nodes/run.ts"
import type { NodeRun } from "./nodes/types.ts"
import { type AdapterPlan, planAdapterRuns, replayRuns } from "./plan.ts"
import { formatAdapterError, formatAdapterReport } from "./report.ts"
import { adapterRules, RuleViolation } from "./rules.ts"
import { saveAdapterRun } from "./saved-run.ts"
import { type ShrinkBudget, shrinkAdapterRun } from "./shrink-run.ts"
import { haveSameSymptom } from "./symptom.ts"
import type { ImplementationOptions } from "./types.ts"

/** A longer run is often a local minimum, so other random runs get a chance to shrink further. */
const shortEventCounts = { partition: 8, quorum: 8, nodes: 12 } as const
/** An error may end the program, which then has to start again. */
const errorShrinkRunsMax = 100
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

/** A run of the search. Its failure is a new one. */
type SearchedRun = FinishedAdapterRun & { readonly hits?: KnownHits }

const notes = {
  passedReplay:
    "The bug may remain: timing or elections may differ in a replay. To repeat it more, raise runs (--runs).",
  notDeterministic:
    "The adapter is not deterministic: the same steps gave other results. So a failure shrinks poorly, and may not replay. Seed all randomness, read no clock, keep nothing between runs, and iterate over maps in a fixed order.",
  notAlone:
    "A run failed beside other clusters, and passed alone. Give each cluster its own state and randomness, or leave out manyClusters. The failure was:",
  mostlyCutShort:
    "Known failures cut nearly all runs short, so little else was checked. Fix them, or leave out the operation that they need.",
  withoutFault:
    "This rule also fails without any fault, so check the adapter first. Does each step do all work that is ready, does the status report it, and does a write get its response?",
  nextWrite: "If followers learn of a commit only with the next write, set commitsWithNextWrite in the adapter.",
  rotation:
    "If your protocol changes its leader by design, leave out the rule with skipRules (--skip-rule leader-stays).",
  shrinkLimit: "Shrinking ended early, so a shorter run may exist. Its limit is shrinkRuns (--shrink-runs).",
} as const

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
  #runCount = 0
  /** A replay shows something only in runs that have skipped no event. */
  #wholeRunCount = 0
  #lastSkip = ""
  #isUndecided = false

  constructor(connections: readonly [AdapterConnection, ...AdapterConnection[]], options: ImplementationOptions) {
    this.#plan = planAdapterRuns(connections[0].subject, options)
    this.#connections = connections
    this.#options = options
    this.#limits = {
      timeout: options.timeout ?? adapterTimeoutDefault,
      shouldStop: options.shouldStop ?? (() => false),
      skipRules: options.skipRules ?? [],
    }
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
    if (replay !== undefined && !this.#isUndecided) this.#judgeReplay()
    if (this.#known.cutShortCount > cutShortShareMax * this.#runCount) this.#leaveUndecided(notes.mostlyCutShort)
    return this.#report(undefined)
  }

  async #replayKnown(file: string, run: AdapterRun): Promise<FinishedAdapterRun> {
    this.#options.onProgress?.(`replaying ${file}`)
    // Only an adapter for a whole cluster may have real timers.
    for (let left = run.subject === "nodes" ? 1 : replayRuns; ; left -= 1) {
      const finished = await this.#makeRun(this.#connections[0], run, replayNodes)
      const { failure } = finished
      if (failure instanceof AdapterError) {
        failure.message += `\nThat was in the known run ${file}. Only a violation can be a known failure.`
        throw failure
      }
      if (failure || left === 1 || this.#limits.shouldStop()) return finished
    }
  }

  /** Makes the runs below `end` that are not counted yet, and returns the first that fails. */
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
      this.#options.onProgress?.(`run ${number + 1}${total}, with ${planned.nodes} nodes`)
      const first = await this.#makeSearchRun(connection, planned, () => number > failedAt)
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

  /** If a program ends or hangs, all its runs fail. Its clusters may also share state by mistake. */
  async #confirmAlone({ failure }: FinishedAdapterRun, end: number): Promise<FinishedAdapterRun | undefined> {
    const again = await this.#search(this.#connections.slice(0, 1), end)
    if (again === undefined) this.#leaveUndecided(`${notes.notAlone}\n${failure?.message}`)
    return again
  }

  /** Goes around known failures where it can. The run that it returns has none of them, so it replays and shrinks on its own. */
  async #makeSearchRun(
    connection: AdapterConnection,
    planned: AdapterRun,
    isNeedless: () => boolean,
  ): Promise<SearchedRun> {
    if (this.#options.replay !== undefined) return this.#makeRun(connection, planned, replayNodes)
    const files: string[] = []
    const limits = { ...this.#limits, shouldStop: () => isNeedless() || this.#limits.shouldStop() }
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
    makeNodeRun: typeof replayNodes = runNodes,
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
  async #repeat(
    connection: AdapterConnection,
    { run, digest }: FinishedAdapterRun,
  ): Promise<FinishedAdapterRun | undefined> {
    if (digest === undefined || this.#limits.shouldStop()) return undefined
    const again = await this.#makeRun(connection, run).catch(() => undefined)
    // Another cluster may have ended the program.
    const isCutShort = this.#limits.shouldStop() || again === undefined || (connection.sharesProgram && again.failure)
    if (again?.digest !== digest && !isCutShort) this.#notes.add(notes.notDeterministic)
    return again
  }

  #leaveUndecided(reason: string): void {
    this.#isUndecided = true
    this.#notes.add(reason)
  }

  #count({ counts, run, notes: ofRun, hits }: SearchedRun): void {
    this.#runCount += 1
    if (hits) this.#known.count(hits)
    this.#sizes.add(run.nodes)
    for (const note of ofRun) this.#notes.add(note)
    for (const kind of ["operations", "seen", "messages", "coverage"] as const) {
      const sums = this.#counts[kind]
      for (const [name, count] of counts[kind])
        addCount(sums, sums.has(name) || sums.size < countedNamesMax ? name : "others", count)
    }
    if (this.#options.replay === undefined) return
    const { events } = this.#plan.runAt(0)
    const keyOf = (event: AdapterEvents[number] | undefined): unknown => (event && "id" in event ? event.id : event)
    const at = events.findIndex((event, index) => keyOf(run.events[index]) !== keyOf(event))
    const skipped = events[at]
    if (skipped === undefined) this.#wholeRunCount += 1
    else {
      const isLacking = this.#listOperations().includes(skipped.op) && !this.#connections[0].has(skipped.op)
      this.#lastSkip = `Event ${at + 1} (${skipped.op}) ${isLacking ? "is not in the adapter" : "was not possible at its moment"}.`
    }
  }

  #judgeReplay(): void {
    if (this.#wholeRunCount < this.#runCount)
      this.#notes.add(
        `${this.#wholeRunCount} of ${formatCount(this.#runCount, "run")} had all events. ${this.#lastSkip}`,
      )
    if (this.#wholeRunCount === 0) this.#isUndecided = true
    else if (this.#connections[0].subject !== "nodes") this.#notes.add(notes.passedReplay)
  }

  /** Shrinks and saves a failure. An error of the adapter is then thrown. */
  async #examine(failed: FinishedAdapterRun): Promise<AdapterReport["difference"]> {
    const { replay } = this.#options
    const [connection] = this.#connections
    const shrunk = replay === undefined && !hangs(failed) && !isTooLarge(failed) ? await this.#shrink(failed) : failed
    const { failure, run } = shrunk
    const file = replay ?? this.#save(run)
    if (!(failure instanceof RuleViolation)) {
      if (failure) failure.message += formatAdapterError(shrunk, file, connection.isProgram)
      throw failure
    }
    await this.#repeat(connection, shrunk)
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

  /** Says where the adapter or a setting is a likelier cause than the library. */
  async #adviseOn(run: NodeRun, { rule }: RuleViolation): Promise<void> {
    const [connection] = this.#connections
    const events = [{ ...newRecovery(1, run.nodes), idle: true, count: 2 }]
    const calm = await this.#makeRun(connection, { ...run, events }).catch(() => undefined)
    if (!(calm?.failure instanceof RuleViolation) || calm.failure.rule !== rule) return
    this.#notes.add(notes.withoutFault)
    if (rule === "every-node-catches-up" && !connection.timing?.commitsWithNextWrite) this.#notes.add(notes.nextWrite)
    if (rule === "leader-stays") this.#notes.add(notes.rotation)
  }

  #save(run: AdapterRun): string | undefined {
    try {
      return saveAdapterRun(run, this.#options.save)
    } catch (error) {
      this.#notes.add(`The run could not be saved: ${describeFileError(error)}`)
      return undefined
    }
  }

  async #shrink(failed: FinishedAdapterRun): Promise<FinishedAdapterRun> {
    const { shrinkRuns, runCount, runAt } = this.#plan
    const budget = this.#newShrinkBudget(
      failed.failure instanceof AdapterError ? Math.min(shrinkRuns, errorShrinkRunsMax) : shrinkRuns,
    )
    let best = await shrinkAdapterRun(failed, budget)
    if (budget.isSpent()) this.#notes.add(notes.shrinkLimit)
    const enough = shortEventCounts[best.run.subject]
    for (
      let number = this.#runCount;
      number < runCount && best.run.events.length > enough && !budget.isSpent();
      number += 1
    ) {
      const other = await budget.tryRun(runAt(number))
      const shrunk = other && haveSameSymptom(other, best) ? await shrinkAdapterRun(other, budget) : best
      if (shrunk.run.events.length < best.run.events.length) best = shrunk
    }
    return best
  }

  #newShrinkBudget(runsMax: number): ShrinkBudget {
    let runsLeft = runsMax
    const giveUp = (error: unknown): undefined => {
      if (!(error instanceof AdapterError || error instanceof TooManyOutcomes)) throw error
      this.#notes.add(`While shrinking: ${error.message}`)
      runsLeft = 0
      return undefined
    }
    return {
      isSpent: () => runsLeft <= 0 || this.#limits.shouldStop(),
      tryRun: async (run) => {
        runsLeft -= 1
        this.#options.onProgress?.(`shrinking a failure; trying ${formatCount(run.events.length, "event")}`)
        const [connection] = this.#connections
        try {
          const finished = await this.#makeRun(connection, run)
          if (hangs(finished)) throw finished.failure
          return (await this.#matchKnown(connection, finished)).length > 0 ? undefined : finished
        } catch (error) {
          return giveUp(error)
        }
      },
    }
  }

  #listOperations(): readonly string[] {
    const { subject, timing } = this.#connections[0]
    return subject === "nodes" ? listNodeOperations(timing) : listCheckedOperations(subject)
  }

  #report(difference: AdapterReport["difference"]): AdapterReport {
    const { subject, has, timing } = this.#connections[0]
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
          neverReached: listUnreached(coverage, { has }),
          withoutEffect: listStepsWithoutEffect(coverage),
        }),
      ...(skipRules.length > 0 && { skippedRules: skipRules }),
      ...(this.#plan.known.size > 0 && { known: this.#known.list(), cutShort: this.#known.cutShortCount }),
      notes: [...this.#notes, ...(shard ? [`These are the runs of shard ${shard.index}/${shard.count}.`] : [])],
      ...(difference && { difference }),
    }
    return { ...report, text: formatAdapterReport(report, timing) }
  }
}

const isTooLarge = ({ failure }: FinishedAdapterRun): boolean => failure instanceof AdapterError && failure.isTooLarge
const hangs = ({ failure }: FinishedAdapterRun): boolean => failure instanceof AdapterError && failure.isTimeout
