import { formatCount } from "../../../../support/text.ts"
import type { Trial } from "../../core/confirm.ts"
import { type Failed, hasPassed } from "../../core/outcome.ts"
import { Search } from "../../core/search.ts"
import { lockEvidenceOf, lockFailureOf } from "../evidence.ts"
import type { Limits } from "../judge/events.ts"
import { secondsText } from "../judge/verdict.ts"
import { hasty, type LockRun } from "../run/play.ts"
import { type LockSetup, obstacleTo } from "../setup.ts"
import type { LockFaultKind, LockProperty } from "../types.ts"
import { LockSchedule } from "./schedule.ts"

/** The search for two leaders, or none. */
export class LockSearch extends Search<LockSetup, LockRun> {
  protected readonly schedule = new LockSchedule(this.calibration.setup, this.calibration.runs[0].events)
  protected readonly evidenceOf = lockEvidenceOf
  #overlap = 0
  /** Faults whose request did not come. */
  #missed = 0

  protected override count(played: LockRun): void {
    super.count(played)
    if (!hasPassed(played)) return
    this.schedule.learn(played)
    this.#overlap = Math.max(this.#overlap, played.overlap)
    this.#missed += played.events.skip.filter(({ fault }) => fault.at).length
  }

  protected trialOf(found: Failed<LockRun>): Trial<LockSetup, LockRun> {
    const { limits } = this.calibration.setup
    return {
      found,
      seconds: 60,
      changes: limits ? { shrink: { limits: hasty(limits) } } : {},
      failureOf: lockFailureOf,
      objectionOf: ({ breach, doubt }) =>
        found.breach.mustRepeat ? (doubt?.says ?? (breach && `even without faults, ${breach.says}`)) : undefined,
    }
  }

  protected obstacleTo(kind: LockFaultKind): string | undefined {
    return obstacleTo(kind, this.calibration.setup)
  }

  protected isRequired(property: LockProperty): boolean {
    return property === "one-leader" && this.calibration.setup.overlap !== undefined
  }

  protected notes(isComplete: boolean): readonly string[] {
    const { limits } = this.calibration.setup
    return isComplete && limits ? [...this.#coverage(limits), ...this.schedule.notes] : []
  }

  #coverage({ overlap, gap, session }: Limits): readonly string[] {
    const [{ events }] = this.calibration.runs
    return [
      this.tally.checks.get("one-leader") === 0
        ? "The turns had too few reports to show whether they overlap. Report at least four times, over half a second, while the lock is held"
        : `A former leader was allowed to overlap with its successor for ${secondsText(overlap)} (--overlap). The longest overlap was ${secondsText(this.#overlap)}`,
      events.report.every(({ token }) => token === undefined) &&
        'To check fencing tokens, report them, as in {"quorate":"leading","token":7}',
      gap > session / 2 &&
        `Reports were up to ${secondsText(gap)} apart, which hides shorter overlaps. Report more often, and flush the output`,
      this.#missed > 0 && `Skipped ${formatCount(this.#missed, "fault")} at requests that did not come again`,
    ].filter((note) => note !== false)
  }
}
