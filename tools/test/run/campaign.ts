// The first phase of a test. It generates runs for each feature in turn, runs several at once, and shrinks one
// divergence of each rule while the other runs continue.

import { generateCalls } from "../../strict/core/cases.ts"
import { collectCommands, type StrictCommand, type StrictFeature } from "../../strict/core/feature.ts"
import { protocolRules } from "../../strict/core/protocol.ts"
import type { SavedCase } from "../options.ts"
import type { TestReport } from "../report.ts"
import { type ExaminedDivergence, examine, shortLagTimeout } from "./examine.ts"
import { type CallSequence, type RawDivergence, runCase, type TestTarget } from "./run-case.ts"
import { TestStatistics } from "./tally.ts"

export interface CampaignOptions {
  /** The features to test. The server offers them all. */
  readonly features: readonly StrictFeature<unknown, unknown>[]
  readonly seed: number
  readonly runs: number
  /** Milliseconds after which no run begins. */
  readonly budget: number
  readonly lagTimeout: number
  readonly parallel: number
  readonly shouldStop: () => boolean
}

/** Milliseconds after the budget for which findings are still shrunk. */
const grace = 12_000

/** The state of the first phase: its counts, and the smallest divergence so far for each id. */
export class TestCampaign {
  readonly tally = new TestStatistics()
  readonly findings = new Map<string, ExaminedDivergence>()
  /** The requests that were open when the server stopped responding. */
  readonly suspects: string[] = []
  /** The ids of saved cases that need a feature which the server does not offer. */
  readonly skipped: string[] = []
  /** The ids of saved cases that a setting or an ACL kept from running to their end. */
  readonly blocked = new Set<string>()
  stoppedBy: TestReport["stoppedBy"]
  readonly #target: TestTarget
  readonly #options: CampaignOptions
  readonly #start = performance.now()
  /** The ids of the findings that wait to be shrunk. */
  readonly #waiting: string[] = []
  /** Bugs of ours. The first one is thrown once all runs have cleaned up. */
  readonly #errors: unknown[] = []

  constructor(target: TestTarget, options: CampaignOptions) {
    this.#target = target
    this.#options = options
  }

  /**
   * Generates and runs cases until the runs or the budget are used up. Later runs leave out the `spoilers`, which are
   * commands that end most runs early, and the API versions that never got a response.
   */
  async explore(): Promise<void> {
    const { features, seed, runs, parallel } = this.#options
    const suites = createSuites(this.#target, features)
    const shrinking = new Set<Promise<void>>()
    let begun = 0
    await this.#onWorkers(async () => {
      while (begun < runs && !this.#isOver(0)) {
        const suite = suites[begun % suites.length]
        if (suite === undefined) return
        const { spoilers, deadVersions: without } = this.tally
        // Each run has a seed of its own. The large factor keeps the runs of neighbouring seeds apart.
        const calls = generateCalls(suite, Math.imul(seed, 1_000_003) + begun)
        begun += 1
        await this.#run({ calls: calls.filter(({ command }) => !spoilers.includes(command)), without })
        // Shrinking goes on beside the runs, so that neither waits for the other.
        if (shrinking.size >= parallel) continue
        const work = this.#shrinkWaiting().finally(() => shrinking.delete(work))
        shrinking.add(work)
      }
      await this.#shrinkWaiting()
    }, shrinking)
    if (begun < runs && suites.length > 0) this.stoppedBy ??= "budget"
  }

  /** Runs saved cases as they are. */
  async replay(cases: readonly SavedCase[]): Promise<void> {
    const offered = listOfferedCommands(this.#target)
    const left = cases.filter(({ calls }) => calls.every(({ command }) => offered.has(command)))
    this.skipped.push(...cases.filter((one) => !left.includes(one)).map(({ id }) => id))
    await this.#onWorkers(async () => {
      for (let next = left.shift(); next !== undefined && !this.#isOver(0); next = left.shift()) await this.#run(next)
    })
  }

  /** Waits for all work, so that each run removes what it has created even if another one throws. */
  async #onWorkers(work: () => Promise<void>, more: Iterable<Promise<void>> = []): Promise<void> {
    const guarded = (): Promise<unknown> => work().catch((error: unknown) => this.#errors.push(error))
    await Promise.all(Array.from({ length: this.#options.parallel }, guarded))
    await Promise.all(more)
    if (this.#errors.length > 0) throw this.#errors[0]
    // A server that has died can look like one that limits connections.
    if (this.tally.blockers.size > 0 && !(await this.#target.server.isAlive())) this.stoppedBy = "server"
  }

  async #run(next: CallSequence & { readonly id?: string }): Promise<void> {
    const { tally } = this
    const findings = await runCase(this.#target, next, {
      lagTimeout: (rule) => (this.findings.has(rule) ? shortLagTimeout : this.#options.lagTimeout),
      isOver: () => this.#isOver(grace),
      onRequest: () => {
        tally.requests += 1
      },
      onCheck: (rule, isKept) => tally.check(rule, isKept),
      onMessage: (via, isAnswered) => tally.message(via, isAnswered),
      onBlocked: (blocker, rules) => {
        tally.countBlocked(blocker, rules)
        if (next.id !== undefined) this.blocked.add(next.id)
      },
      onCall: (call, endedRun) => tally.call(call, endedRun),
    })
    tally.runs += 1
    const unanswered = findings.find(({ rule }) => rule.name in protocolRules)
    if (unanswered !== undefined && !(await this.#target.server.isAlive())) {
      this.stoppedBy = "server"
      this.suspects.push(...unanswered.lines.slice(-1).map(({ request }) => request))
    }
    // A server that has died leaves all runs without a response, and that is one finding.
    for (const finding of findings) if (finding !== unanswered || this.suspects.length < 2) this.#keep(finding)
  }

  /**
   * Stores a finding. While it waits to be shrunk, a shorter one with the same id replaces it, except for a read that
   * may lag: later runs retry such a read only briefly, so their finding is less certain.
   */
  #keep(finding: RawDivergence): void {
    const { id, calls, mayLag } = finding
    const known = this.findings.get(id)
    if (known === undefined) this.#waiting.push(id)
    else if (!this.#waiting.includes(id) || mayLag || known.calls.length <= calls.length) return
    this.findings.set(id, finding)
  }

  async #shrinkWaiting(): Promise<void> {
    const isOver = (): boolean => this.#isOver(grace)
    const limits = { lagTimeout: this.#options.lagTimeout, isBroken: (rule: string) => this.findings.has(rule), isOver }
    try {
      for (let id = this.#waiting.shift(); id !== undefined && !isOver(); id = this.#waiting.shift())
        this.findings.set(id, await examine(this.#target, this.findings.get(id) as RawDivergence, limits))
    } catch (error) {
      this.#errors.push(error)
    }
  }

  /** Whether to stop, with so many milliseconds allowed beyond the budget. New runs get none, and running work gets `grace`. */
  #isOver(beyondBudget: number): boolean {
    if (this.#options.shouldStop()) this.stoppedBy = "interrupt"
    const isLate = performance.now() - this.#start > this.#options.budget + beyondBudget
    return isLate || this.#errors.length > 0 || this.stoppedBy === "interrupt" || this.stoppedBy === "server"
  }
}

/** The commands of the features that the server offers. */
const listOfferedCommands = ({ model, server }: TestTarget): ReadonlyMap<string, StrictCommand<unknown>> =>
  collectCommands(model.features.filter(({ lacks }) => lacks?.(server.offer) === undefined))

/**
 * The commands that runs generate from, in turn. Each feature has runs of its own, so that one divergence does not hide
 * the others. Further runs mix all features.
 */
function createSuites(
  target: TestTarget,
  features: readonly StrictFeature<unknown, unknown>[],
): readonly ReadonlyMap<string, StrictCommand<unknown>>[] {
  const offered = listOfferedCommands(target)
  const own = features.map(({ commands, uses = [] }) =>
    [...offered].filter(([name]) => name in commands || uses.includes(name)),
  )
  // The mixed suite is listed twice, so it gets twice as many runs as one feature.
  const mixed = features.length > 1 ? [own.flat(), own.flat()] : []
  return [...own, ...mixed].filter((commands) => commands.length > 0).map((commands) => new Map(commands))
}
