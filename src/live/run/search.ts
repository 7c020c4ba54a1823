import { drawCalls } from "../model/cases.ts"
import { type Call, type Command, commandsOf, type Feature } from "../model/feature.ts"
import { protocolRules } from "../model/protocol.ts"
import type { SavedCase } from "../options.ts"
import type { TestReport } from "../report.ts"
import { briefly, type Examined, examine, type Limits } from "./examine.ts"
import { type Finding, play, type Target } from "./play.ts"
import { Tally } from "./tally.ts"

export interface Plan {
  /** The features to test. The server offers them all. */
  readonly features: readonly Feature<unknown, unknown>[]
  readonly seed: number
  readonly runs: number
  /** Milliseconds after which no run begins. */
  readonly budget: number
  readonly patience: number
  readonly parallel: number
  readonly shouldStop: () => boolean
}

/** Milliseconds after the budget for which findings are still shrunk. */
const grace = 12_000

/** Runs random calls against a server, a few runs at once, and shrinks the first finding of each id. */
export class Search {
  readonly tally = new Tally()
  readonly findings = new Map<string, Examined>()
  stoppedBy: TestReport["stoppedBy"]
  readonly #target: Target
  readonly #plan: Plan
  readonly #start = performance.now()
  /** Bugs of ours. The first one is thrown once all runs have cleaned up. */
  readonly #errors: unknown[] = []

  constructor(target: Target, plan: Plan) {
    this.#target = target
    this.#plan = plan
  }

  /** Each feature has runs of its own, so that one divergence does not hide the others. Further runs mix all features. */
  async explore(): Promise<void> {
    const { features, seed, runs, parallel } = this.#plan
    const suites = this.#suites(features)
    const examining: Promise<void>[] = []
    let begun = 0
    const work = async (): Promise<void> => {
      while (begun < runs && suites.length > 0 && !this.#isOver(0)) {
        const run = begun++
        const calls = drawCalls(suites[run % suites.length] ?? new Map(), Math.imul(seed, 1_000_003) + run)
        const { spoilers } = this.tally
        const found = await this.#run(calls.filter(({ command }) => !spoilers.includes(command)))
        examining.push(...found.map((finding) => this.#examine(finding)))
        // Shrinking goes on beside the runs, but does not crowd them out.
        if (examining.length > parallel) await examining.shift()
      }
    }
    await this.#all(Array.from({ length: parallel }, work), examining)
    if (begun < runs && suites.length > 0) this.stoppedBy ??= "budget"
  }

  /** Runs saved cases as they are. */
  async replay(cases: readonly SavedCase[]): Promise<void> {
    const left = [...cases]
    const work = async (): Promise<void> => {
      for (let next = left.shift(); next !== undefined && !this.#isOver(0); next = left.shift())
        await this.#run(next.calls)
    }
    await this.#all(Array.from({ length: this.#plan.parallel }, work), [])
  }

  /** Waits for all work, so that each run removes what it has created even if another one throws. */
  async #all(working: readonly Promise<void>[], examining: readonly Promise<void>[]): Promise<void> {
    await Promise.all(working.map((work) => work.catch((error: unknown) => this.#errors.push(error))))
    await Promise.all(examining)
    if (this.#errors.length > 0) throw this.#errors[0]
  }

  #suites(features: Plan["features"]): readonly ReadonlyMap<string, Command<unknown>>[] {
    const { model, server } = this.#target
    const offered = commandsOf(model.features.filter(({ lacks }) => lacks?.(server.offer) === undefined))
    const own = features.map(({ commands, uses = [] }) =>
      [...offered].filter(([name]) => name in commands || uses.includes(name)),
    )
    const mixed = features.length > 1 ? [own.flat(), own.flat()] : []
    return [...own, ...mixed].filter((commands) => commands.length > 0).map((commands) => new Map(commands))
  }

  /** Returns the findings that are new. */
  async #run(calls: readonly Call[]): Promise<readonly Finding[]> {
    const { tally } = this
    const findings = await play(this.#target, calls, {
      patience: (rule) => (this.findings.has(rule) ? briefly : this.#plan.patience),
      isOver: () => this.#isOver(grace),
      onRequest: () => {
        tally.requests += 1
      },
      onCheck: (rule, isKept) => tally.check(rule, isKept),
      onCall: (call, endedRun) => tally.call(call, endedRun),
    })
    tally.runs += 1
    const wasUnanswered = findings.some(({ rule }) => rule.name in protocolRules)
    const isDown = wasUnanswered && !(await this.#target.server.isAlive())
    // A server that has died leaves all runs without an answer, and that is one finding.
    if (this.stoppedBy === "server") return []
    if (isDown) this.stoppedBy = "server"
    const fresh = findings.filter(({ id }) => !this.findings.has(id))
    for (const finding of fresh) this.findings.set(finding.id, finding)
    return isDown ? [] : fresh
  }

  async #examine(finding: Finding): Promise<void> {
    const limits: Limits = {
      patience: this.#plan.patience,
      isBroken: (rule) => this.findings.has(rule),
      isOver: () => this.#isOver(grace),
    }
    try {
      this.findings.set(finding.id, await examine(this.#target, finding, limits))
    } catch (error) {
      this.#errors.push(error)
    }
  }

  #isOver(beyondBudget: number): boolean {
    if (this.#plan.shouldStop()) this.stoppedBy = "interrupt"
    const isLate = performance.now() - this.#start > this.#plan.budget + beyondBudget
    return isLate || this.#errors.length > 0 || this.stoppedBy === "interrupt" || this.stoppedBy === "server"
  }
}
