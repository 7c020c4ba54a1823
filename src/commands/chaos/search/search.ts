import { applicationProperties, faultLabel } from "../catalogue.ts"
import { evidenceOf, failureOf } from "../report/evidence.ts"
import { comparisonNotes, notesOn } from "../report/notes.ts"
import type { Played } from "../run/play.ts"
import type { ChaosReport, FaultKind, ShrunkFailure } from "../types.ts"
import { type Calibration, withBaseline } from "./calibrate.ts"
import { confirm, type Failed } from "./confirm.ts"
import { type Habits, habitsIn, obstacleTo } from "./coverage.ts"
import { hasPassed, type Job, type Player } from "./player.ts"
import { Schedule, usualSeconds } from "./schedule.ts"
import { Tally } from "./tally.ts"

const hasFailed = (played: Played): played is Failed => played.breach !== undefined

/** How often the baseline may learn of one more field that varies. */
const relearningsMax = 2

const furtherNote = "The check stopped at the first failure. To look past it, pass --keep-going or --skip-fault NAME"

/** The search for failures of an application that has run without faults. */
export class Search {
  readonly #player: Player
  readonly #habits: Habits
  readonly #schedule: Schedule
  readonly #tally: Tally
  readonly #failures: ShrunkFailure[] = []
  /** Each with the run that shows it. */
  readonly #doubts = new Map<string, Played>()
  #calibration: Calibration
  #relearnings = 0
  /** Whether a run has caught up after a stall. Then the next stall is not worth an early look. */
  #hasRecovered = false
  /** The time for confirming failures, which is not taken from that of a default check. */
  #aside = 0

  constructor(calibration: Calibration, player: Player) {
    const {
      setup,
      runs: [first],
    } = calibration
    this.#calibration = calibration
    this.#player = player
    this.#habits = habitsIn(first.standing.events)
    this.#schedule = new Schedule(setup, this.#habits, setup.startCost ?? 0)
    this.#tally = new Tally(setup)
  }

  async run(): Promise<ChaosReport> {
    const { setup, runs } = this.#calibration
    for (const played of runs) this.#count(played)
    const early = runs.find(hasFailed)
    if (early) await this.#examine(early)
    while (
      this.#calibration.runs.every(hasPassed) &&
      !setup.shouldStop?.() &&
      (this.#failures.length === 0 || (setup.keepGoing && !setup.plan))
    ) {
      const found = await this.#nextFailure()
      if (found) await this.#examine(found)
      else if (!this.#schedule.retry(this.#tally.unfired)) break
    }
    return this.#report()
  }

  #count(played: Played): void {
    this.#tally.add(played)
    if (played.doubt) this.#doubts.set(played.doubt.says, played)
  }

  async #nextFailure(): Promise<Failed | undefined> {
    const { setup } = this.#calibration
    const open = new Set<Job>()
    let found: Failed | undefined
    const next = (): Job | undefined => {
      const job = this.#schedule.next(this.#player.seconds - (setup.budget ? 0 : this.#aside))
      if (job) open.add(job)
      this.#player.tell(this.#schedule.progress)
      return job
    }
    await this.#player.playAll(
      setup,
      next,
      (played, job) => {
        open.delete(job)
        // A run that went wrong for a reason of its own, such as a port that another program took, gets a second chance.
        if (played.doubt && /slow|clash|start|mishap/.test(played.doubt.cause) && !job.waits)
          this.#schedule.add({ ...job, waits: "long" })
        else if (!played.final) this.#count(played)
        if (hasFailed(played)) found = played
        return found !== undefined
      },
      setup.parallel !== 1 && !this.#hasRecovered,
    )
    for (const job of open) this.#schedule.add(job)
    return found
  }

  async #examine(found: Failed): Promise<void> {
    const [{ setup, runs }, start] = [this.#calibration, this.#player.seconds]
    setup.onFailure?.(failureOf(found, found.breach))
    const [final, result] = await confirm(setup, this.#player, found, usualSeconds(setup.startCost ?? 0) / 2)
    if (result) this.#aside += this.#player.seconds - start
    if (found.final) this.#count(final)
    if (result === undefined) {
      this.#hasRecovered = hasPassed(final)
      if (hasFailed(final)) await this.#examine(final)
    } else if ("failure" in result) {
      this.#failures.push(result.failure)
      this.#schedule.avoid(result.failure.plan)
      // Such a failure would hide all others.
      if (result.failure.plan.length === 0) this.#calibration = { ...this.#calibration, runs: [...runs, found] }
    } else if (result.control) this.#takeControl(result.control, result.doubt, found)
    else this.#doubts.set(result.doubt, found)
  }

  /** A value can vary too slowly for the first runs to show it, as the minute in a timestamp does. */
  #takeControl(control: Played, doubt: string, found: Failed): void {
    const { runs } = this.#calibration
    const { difference } = control.standing
    if (difference && !difference.isLoss && this.#relearnings++ < relearningsMax) {
      this.#calibration = withBaseline({
        ...this.#calibration,
        runs: [...runs, { ...control, doubt: undefined, breach: undefined }],
      })
      for (const played of this.#calibration.runs) if (played.doubt) this.#doubts.set(played.doubt.says, played)
      this.#schedule.add({ plan: found.plan })
    } else {
      this.#calibration = { ...this.#calibration, runs: [...runs, control] }
      this.#doubts.set(doubt, control)
    }
  }

  #causeOf(kind: FaultKind): string {
    const ended =
      this.#failures.length + this.#doubts.size > 0 || this.#calibration.setup.shouldStop?.()
        ? "the check ended early"
        : "it needs more --runs or --budget"
    return obstacleTo(kind, this.#habits) ?? this.#tally.causes.get(kind) ?? ended
  }

  /** What a check without a failure has left untried. */
  #gaps(): readonly string[] {
    const [{ setup }, { unfired, checks }] = [this.#calibration, this.#tally]
    if (setup.shouldStop?.()) return ["the run was stopped"]
    if (this.#failures.length > 0 || !this.#calibration.runs.every(hasPassed)) return []
    return [
      ...unfired
        .filter((kind) => setup.requested.includes(kind))
        .map(
          (kind) =>
            `the fault ${faultLabel(kind)} could not be injected: ${this.#causeOf(kind)}${setup.plan ? "" : ". Or leave it out of --fault"}`,
        ),
      ...(unfired.length === setup.kinds.length && setup.plan?.length !== 0 ? ["no fault was injected"] : []),
      ...setup.properties
        .filter((one) => checks.get(one) === 0 && !applicationProperties[one].isDefault)
        .map((one) => `no run could check ${one}`),
    ]
  }

  #report(): ChaosReport {
    const [{ setup, runs, notes }, tally, [failure, ...otherFailures]] = [
      this.#calibration,
      this.#tally,
      this.#failures,
    ]
    const doubts = [...new Set([...this.#doubts.keys(), ...this.#gaps()])]
    const [shown = runs[0]] = this.#doubts.values()
    const outputs = Object.fromEntries(tally.outputs)
    const hasSearched = runs.every(hasPassed)
    return {
      verdict: failure ? "violated" : doubts.length > 0 ? "undecided" : "passed",
      ...(failure ? { failure, otherFailures, logs: failure.logs } : doubts.length > 0 && evidenceOf(shown)),
      doubts,
      notes: [
        ...notes,
        ...comparisonNotes(setup),
        ...(this.#hasRecovered ? [`A run stalled for over ${Math.round(setup.timeout)} s, and then caught up`] : []),
        ...(failure?.plan.length && !setup.keepGoing && !setup.plan ? [furtherNote] : []),
        ...(hasSearched && !failure && !setup.shouldStop?.()
          ? [...this.#schedule.notes, ...notesOn(runs[0].standing, setup, outputs)]
          : []),
      ],
      checks: Object.fromEntries(tally.checks),
      outputs,
      fired: Object.fromEntries(tally.fired),
      unfired: Object.fromEntries(
        tally.unfired.map((kind) => [kind, hasSearched ? this.#causeOf(kind) : "the check ended early"]),
      ),
      runs: tally.runs,
      runsWithoutFaults: tally.runsWithoutFaults,
      seed: setup.seed ?? 1,
      seconds: this.#player.seconds,
    }
  }
}
