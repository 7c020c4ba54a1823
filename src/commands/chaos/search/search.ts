import { applicationProperties } from "../catalogue.ts"
import type { Trial } from "../core/confirm.ts"
import { type Failed, hasPassed } from "../core/outcome.ts"
import { Search } from "../core/search.ts"
import { namedSinks } from "../judge/specification.ts"
import { evidenceOf, failureOf } from "../report/evidence.ts"
import { comparisonNotes, notesOn, retentionNotes } from "../report/notes.ts"
import type { Played } from "../run/play.ts"
import type { RunSetup } from "../run/stage.ts"
import type { ApplicationProperty, ChaosReport, FaultKind } from "../types.ts"
import { withBaseline } from "./calibrate.ts"
import { habitsIn, obstacleTo } from "./coverage.ts"
import { Schedule, usualSeconds } from "./schedule.ts"

/** How often the baseline may learn of one more field that varies. */
const relearningsMax = 2
/** Shrinking may give up on a stalled run early, because the reruns confirm its result with the whole timeout. */
const shrinkTimeout = (seconds: number): number => seconds / 3

/** The search for lost, repeated and stuck records. */
export class KafkaSearch extends Search<RunSetup, Played> {
  readonly #habits = habitsIn(this.calibration.runs[0].standing.events)
  readonly #outputs = new Map(
    [...namedSinks(this.calibration.setup), ...this.calibration.setup.deadLetter].map((sink) => [sink, 0]),
  )
  #relearnings = 0
  protected readonly schedule = new Schedule(
    this.calibration.setup,
    this.#habits,
    this.calibration.setup.startCost ?? 0,
  )
  protected readonly evidenceOf = evidenceOf

  override async run(): Promise<ChaosReport> {
    return { ...(await super.run()), outputs: Object.fromEntries(this.#outputs) }
  }

  protected override count(played: Played): void {
    super.count(played)
    for (const { output } of played.standing.stored)
      this.#outputs.set(output.sink, (this.#outputs.get(output.sink) ?? 0) + 1)
  }

  protected trialOf(found: Failed<Played>): Trial<RunSetup, Played> {
    const { timeout, startCost = 0 } = this.calibration.setup
    const { mustRepeat } = found.breach
    return {
      found,
      seconds: usualSeconds(startCost) / 2,
      changes: {
        shrink: { waits: "briefly", timeout: mustRepeat ? shrinkTimeout(timeout) : timeout },
        rerun: { waits: "briefly" },
        control: { inputsMin: found.standing.inputs.length },
      },
      failureOf: (played) => failureOf(played, played.breach),
      objectionOf(control) {
        const { doubt, breach } = control
        const objects = mustRepeat
          ? !hasPassed(control)
          : /skipped|empty|only-what/.test(`${doubt?.cause ?? breach?.property}`)
        if (!objects) return undefined
        return doubt?.says ?? `even without faults, ${breach?.says}. If that is intended, pass --expect baseline`
      },
    }
  }

  /** A value can vary too slowly for the first runs to show it, as the minute in a timestamp does. */
  protected override takeControl(control: Played, doubt: string, found: Failed<Played>): void {
    const { runs } = this.calibration
    const { difference } = control.standing
    if (difference && !difference.isLoss && this.#relearnings < relearningsMax) {
      this.#relearnings += 1
      this.calibration = withBaseline({
        ...this.calibration,
        runs: [...runs, { ...control, doubt: undefined, breach: undefined }],
      })
      for (const played of this.calibration.runs) if (played.doubt) this.doubts.set(played.doubt.says, played)
      this.schedule.add({ plan: found.plan })
    } else super.takeControl(control, doubt, found)
  }

  protected obstacleTo(kind: FaultKind): string | undefined {
    return obstacleTo(kind, this.#habits)
  }

  protected isRequired(property: ApplicationProperty): boolean {
    return !applicationProperties[property].isDefault
  }

  protected notes(isComplete: boolean): readonly string[] {
    const { setup, runs } = this.calibration
    return [
      ...comparisonNotes(setup),
      ...retentionNotes(setup),
      ...(this.hasRecovered ? [`A run stalled for over ${Math.round(setup.timeout)} s, and then caught up`] : []),
      ...(isComplete
        ? [...this.schedule.notes, ...notesOn(runs[0].standing, setup, Object.fromEntries(this.#outputs))]
        : []),
    ]
  }
}
