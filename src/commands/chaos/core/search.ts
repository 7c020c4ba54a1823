import { faultLabel } from "../catalogue.ts"
import type { RunEvidence } from "../types.ts"
import { confirm, type Trial } from "./confirm.ts"
import {
  type Failed,
  type FailureOf,
  hasFailed,
  hasPassed,
  type Job,
  type KindOf,
  type Outcome,
  type PlanOf,
  type PropertyOf,
  type ReportOf,
  type SearchSetup,
} from "./outcome.ts"
import type { Player } from "./player.ts"

/** What the runs without faults have shown. */
export interface Calibration<Setup, Run> {
  /** With the application's profile and the number of concurrent runs. */
  readonly setup: Setup
  /** If one of them has not passed, faults would prove nothing. */
  readonly runs: readonly [Run, ...Run[]]
  /** What Quorate has adapted to. */
  readonly notes: readonly string[]
}

/** Decides which plans a check runs. */
export interface Agenda<Setup, Run extends Outcome> {
  readonly progress: string
  next(seconds: number): Job<Setup, Run> | undefined
  add(job: Job<Setup, Run>): void
  /** Called when all runs have ended. Returns whether there are new plans. */
  retry(unfired: readonly KindOf<Run>[]): boolean
  /** Later plans will not repeat this failure. */
  avoid(plan: PlanOf<Run>): void
}

const furtherNote = "The check stopped at the first failure. To look past it, pass --keep-going or --skip-fault NAME"

const recordOf = <Name extends string, Value>(
  entries: Iterable<readonly [Name, Value]>,
): Partial<Record<Name, Value>> => Object.fromEntries(entries) as Partial<Record<Name, Value>>

/** The search for failures of an application that has run without faults. */
export abstract class Search<Setup extends SearchSetup<Run>, Run extends Outcome> {
  protected abstract readonly schedule: Agenda<Setup, Run>
  protected readonly tally: Tally<Run>
  /** The reasons why the check is undecided, each with the run that shows it. */
  protected readonly doubts = new Map<string, Run>()
  protected calibration: Calibration<Setup, Run>
  /** Whether a run has caught up after a stall. Then the next stall is not worth an early look. */
  protected hasRecovered = false
  readonly #player: Player<Setup, Run>
  readonly #failures: FailureOf<Run>[] = []
  /** Seconds spent on confirming failures. They do not count against the default time limit. */
  #aside = 0

  constructor(calibration: Calibration<Setup, Run>, player: Player<Setup, Run>) {
    this.calibration = calibration
    this.#player = player
    this.tally = new Tally(calibration.setup)
  }

  protected abstract trialOf(found: Failed<Run>): Trial<Setup, Run>
  protected abstract evidenceOf(played: Run): RunEvidence
  /** Why a kind of fault does not apply to the application. */
  protected abstract obstacleTo(kind: KindOf<Run>): string | undefined
  /** Whether a check that could not check this property is undecided. */
  protected abstract isRequired(property: PropertyOf<Run>): boolean
  /** `isComplete`: the search has come to its end without a failure. */
  protected abstract notes(isComplete: boolean): readonly string[]

  async run(): Promise<ReportOf<Run>> {
    const { setup, runs } = this.calibration
    for (const played of runs) this.count(played)
    const early = runs.find(hasFailed)
    if (early) await this.#examine(early)
    while (
      this.calibration.runs.every(hasPassed) &&
      !setup.shouldStop?.() &&
      (this.#failures.length === 0 || (setup.keepGoing && !setup.plan))
    ) {
      const found = await this.#nextFailure()
      if (found) await this.#examine(found)
      else if (!this.schedule.retry(this.tally.unfired)) break
    }
    return this.#report()
  }

  protected count(played: Run): void {
    this.tally.add(played)
    if (played.doubt) this.doubts.set(played.doubt.says, played)
  }

  async #nextFailure(): Promise<Failed<Run> | undefined> {
    const { setup } = this.calibration
    const open = new Set<Job<Setup, Run>>()
    let found: Failed<Run> | undefined
    const next = (): Job<Setup, Run> | undefined => {
      const job = this.schedule.next(this.#player.seconds - (setup.budget ? 0 : this.#aside))
      if (job) open.add(job)
      this.#player.tell(this.schedule.progress)
      return job
    }
    await this.#player.playAll(
      setup,
      next,
      (played, job) => {
        open.delete(job)
        // A run that went wrong for a reason of its own, such as a port that another program took, gets a second chance.
        if (played.doubt && /slow|clash|start|mishap/.test(played.doubt.cause) && !job.isSecondChance)
          this.schedule.add({ ...job, isSecondChance: true })
        else if (!played.final) this.count(played)
        if (hasFailed(played)) found = played
        return found !== undefined
      },
      setup.parallel !== 1 && !this.hasRecovered,
    )
    for (const job of open) this.schedule.add(job)
    return found
  }

  async #examine(found: Failed<Run>): Promise<void> {
    const { setup, runs } = this.calibration
    const start = this.#player.seconds
    const trial = this.trialOf(found)
    setup.onFailure?.(trial.failureOf(found))
    const [final, result] = await confirm(setup, this.#player, trial)
    if (result) this.#aside += this.#player.seconds - start
    if (found.final) this.count(final)
    if (result === undefined) {
      this.hasRecovered = hasPassed(final)
      if (hasFailed(final)) await this.#examine(final)
    } else if ("failure" in result) {
      this.#failures.push(result.failure)
      this.schedule.avoid(result.failure.plan)
      // Such a failure would hide all others.
      if (result.failure.plan.length === 0) this.calibration = { ...this.calibration, runs: [...runs, found] }
    } else if (result.control) this.takeControl(result.control, result.doubt, found)
    else this.doubts.set(result.doubt, found)
  }

  /** A control that has failed ends the search. */
  protected takeControl(control: Run, doubt: string, _found: Failed<Run>): void {
    this.calibration = { ...this.calibration, runs: [...this.calibration.runs, control] }
    this.doubts.set(doubt, control)
  }

  #causeOf(kind: KindOf<Run>): string {
    const ended =
      this.#failures.length + this.doubts.size > 0 || this.calibration.setup.shouldStop?.()
        ? "the check ended early"
        : "it needs more --runs or --budget"
    return this.obstacleTo(kind) ?? this.tally.causes.get(kind) ?? ended
  }

  /** What a check without a failure has left untried. */
  #gaps(): readonly string[] {
    const { setup } = this.calibration
    const { unfired, checks } = this.tally
    if (setup.shouldStop?.()) return ["the run was stopped"]
    if (this.#failures.length > 0 || !this.calibration.runs.every(hasPassed)) return []
    return [
      ...unfired
        .filter((kind) => setup.requested.includes(kind))
        .map(
          (kind) =>
            `the fault ${faultLabel(kind)} could not be injected: ${this.#causeOf(kind)}${setup.plan ? "" : ". Or leave it out of --fault"}`,
        ),
      ...(unfired.length === setup.kinds.length && setup.plan?.length !== 0 ? ["no fault was injected"] : []),
      ...setup.properties
        .filter((one) => checks.get(one) === 0 && this.isRequired(one))
        .map((one) => `no run could check ${one}`),
    ]
  }

  #report(): ReportOf<Run> {
    const { setup, runs, notes } = this.calibration
    const tally = this.tally
    const [failure, ...otherFailures] = this.#failures
    const doubts = [...new Set([...this.doubts.keys(), ...this.#gaps()])]
    const [shown = runs[0]] = this.doubts.values()
    const hasSearched = runs.every(hasPassed)
    const verdictWithoutFailure = doubts.length > 0 ? "undecided" : "passed"
    return {
      verdict: failure ? "violated" : verdictWithoutFailure,
      ...(failure ? { failure, otherFailures, logs: failure.logs } : doubts.length > 0 && this.evidenceOf(shown)),
      doubts,
      notes: [
        ...notes,
        ...this.notes(hasSearched && !failure && !setup.shouldStop?.()),
        ...(failure?.plan.length && !setup.keepGoing && !setup.plan ? [furtherNote] : []),
      ],
      checks: recordOf(tally.checks),
      fired: recordOf(tally.fired),
      unfired: recordOf(
        tally.unfired.map((kind) => [kind, hasSearched ? this.#causeOf(kind) : "the check ended early"]),
      ),
      runs: tally.runs,
      runsWithoutFaults: tally.runsWithoutFaults,
      seed: setup.seed ?? 1,
      seconds: this.#player.seconds,
    }
  }
}

const zeros = <Name>(names: readonly Name[]): Map<Name, number> => new Map(names.map((name) => [name, 0]))
const raise = <Name>(counts: Map<Name, number>, name: Name, by = 1): void => {
  counts.set(name, (counts.get(name) ?? 0) + by)
}

/** The sums over the runs of a check. */
class Tally<Run extends Outcome> {
  runs = 0
  runsWithoutFaults = 0
  readonly checks: Map<PropertyOf<Run>, number>
  readonly fired: Map<KindOf<Run>, number>
  /** Why each kind was last skipped. */
  readonly causes = new Map<KindOf<Run>, string>()

  constructor(setup: SearchSetup<Run>) {
    this.checks = zeros(setup.properties)
    this.fired = zeros(setup.kinds)
  }

  get unfired(): readonly KindOf<Run>[] {
    return [...this.fired.keys()].filter((kind) => this.fired.get(kind) === 0)
  }

  add({ checks, fired, skipped }: Run): void {
    this.runs += 1
    if (fired.length === 0) this.runsWithoutFaults += 1
    for (const [property, count] of Object.entries(checks)) raise(this.checks, property, count)
    for (const { kind } of fired) raise(this.fired, kind)
    for (const { fault, cause } of skipped) this.causes.set(fault.kind, cause)
  }
}
