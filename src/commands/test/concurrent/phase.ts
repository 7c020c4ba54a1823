import { setTimeout as sleep } from "node:timers/promises"
import type { QuorateError } from "../../../support/errors.ts"
import type { History } from "../../../wire/recorder/history.ts"
import { inSeconds } from "../../../wire/trouble.ts"
import type { Fault } from "../options.ts"
import { after, Deadline } from "./deadline.ts"
import { inject } from "./fault.ts"
import type { Workload } from "./workload.ts"

export interface Plan {
  /** Milliseconds that a response may take. All limits grow with it. */
  readonly timeout: number
  readonly fault?: Fault | undefined
  readonly faults: number
  readonly shouldStop: () => boolean
}

/** How the phase went, apart from the responses in its history. */
export interface Course {
  /** How often the cluster served again: after each fault, and for the final reads. */
  recoveries: number
  /** The cluster did not serve again. */
  outage?: { readonly after: string; readonly waited: string; readonly awaited: string }
  /** Why the history was not read to its end. */
  unfinished?: string
  /** The user's fault has failed. */
  error?: QuorateError
}

/** Clients work for so many milliseconds, and longer while the history has fewer lines. */
const enough = { time: 3500, lines: 600 }

/** Milliseconds for which clients work before the first fault, and after each recovery. */
const calm = 1500
/** Milliseconds that a phase without faults may take, however short the request timeout is. */
const shortestLimit = 10_000
/** The share of that limit for the workload. The rest is left for the final reads. */
const workShare = 0.65
/** A restart takes far longer than a request, so a fault and its recovery each get this many request timeouts. */
const faultTimeouts = 12
/** Request timeouts left after an interrupt or a failure. Recovery gets more, because the cleanup needs the servers. */
const graceTimeouts = { recovery: 3, finish: 0.3 }

/** Lets clients work at once, during the user's faults if there are any, and then reads all that they wrote. */
export class Phase {
  readonly #course: Course = { recoveries: 0 }
  readonly #workload: Workload
  readonly #history: History
  readonly #plan: Plan
  /** Milliseconds for a whole phase without faults. */
  readonly #limit: number
  /** Milliseconds for a fault, and again for the recovery. */
  readonly #patience: number

  constructor(workload: Workload, history: History, plan: Plan) {
    this.#workload = workload
    this.#history = history
    this.#plan = plan
    this.#limit = Math.max(shortestLimit, plan.timeout)
    this.#patience = faultTimeouts * plan.timeout
  }

  async run(isAlive: () => Promise<boolean>): Promise<Course> {
    const course = this.#course
    try {
      await this.#stages()
    } finally {
      this.#history.end()
      this.#workload.close()
    }
    const isSuspect = course.unfinished !== undefined && course.outage === undefined && course.error === undefined
    if (isSuspect && !this.#plan.shouldStop() && !(await isAlive()))
      course.outage = { after: "concurrent clients run", waited: "connect again", awaited: "no response" }
    return course
  }

  async #stages(): Promise<void> {
    const { fault, shouldStop } = this.#plan
    const course = this.#course
    const workload = this.#workload
    const isLate = after(this.#limit)
    const isTimeToRead = after(workShare * this.#limit)
    const unprepared = await new Deadline(() => isTimeToRead() || shouldStop()).run((one) => workload.prepare(one))
    if (unprepared !== undefined) {
      course.unfinished = `timed out waiting for ${unprepared}`
      return
    }

    let isOver = false
    const working = workload.work(() => isOver || shouldStop() || this.#history.isLong)
    // The error of a client is thrown below.
    working.catch(() => {})
    await (fault === undefined ? this.#letWork(isTimeToRead) : this.#strike(fault)).finally(() => {
      isOver = true
    })
    await this.#finish(working, fault === undefined ? isLate : after(this.#patience))
  }

  async #letWork(isLate: () => boolean): Promise<void> {
    const isLongEnough = after(enough.time)
    await this.#until(() => isLate() || (isLongEnough() && this.#history.lines.length >= enough.lines))
  }

  async #strike(fault: Fault): Promise<void> {
    const course = this.#course
    await this.#until(after(calm))
    for (let round = 1; round <= this.#plan.faults && !this.#isCutShort && !this.#history.isLong; round += 1) {
      const leader = await this.#workload.leader()
      this.#history.note({ fault: round, leader })
      const error = await inject(fault, { round, ...(leader && { leader }) }, this.#patience)
      if (error !== undefined) course.error = error
      // The cleanup needs the servers too, so this waits a little even after an interrupt.
      const awaited = await this.#deadline(after(this.#patience), graceTimeouts.recovery).run((one) =>
        this.#workload.recover(one),
      )
      if (this.#isCutShort) return
      if (awaited !== undefined) return this.#noteOutage(`fault ${round}`, awaited)
      course.recoveries += 1
      this.#history.note({ recovered: round })
      await this.#until(after(calm))
    }
  }

  async #finish(working: Promise<void>, isLate: () => boolean): Promise<void> {
    const course = this.#course
    const awaited = await this.#deadline(isLate, graceTimeouts.finish).run(async (deadline) => {
      await working
      await this.#workload.settle(deadline)
      if (!this.#isCutShort) await this.#workload.readToEnd(deadline)
    })
    if (this.#isCutShort) course.unfinished = "stopped before the final reads"
    else if (this.#history.isEnded) course.unfinished = "the responses were too large to keep"
    else if (awaited === undefined) course.recoveries += 1
    else {
      course.unfinished = `timed out waiting for ${awaited}`
      if (course.recoveries > 0) this.#noteOutage("the last fault", awaited)
    }
  }

  get #isCutShort(): boolean {
    return this.#plan.shouldStop() || this.#course.error !== undefined || this.#course.outage !== undefined
  }

  /** Once the phase is cut short, the stage has only so many timeouts left. */
  #deadline(isLate: () => boolean, timeouts: number): Deadline {
    let isGraceOver: (() => boolean) | undefined
    return new Deadline(() => {
      if (this.#isCutShort) isGraceOver ??= after(timeouts * this.#plan.timeout)
      return isLate() || this.#history.isEnded || isGraceOver?.() === true
    })
  }

  #noteOutage(fault: string, awaited: string): void {
    if (this.#history.isEnded) return
    const waited = `wait ${inSeconds(this.#patience)} for the cluster`
    this.#course.outage = { after: fault, waited, awaited: `still waiting for ${awaited}` }
  }

  async #until(isOver: () => boolean): Promise<void> {
    while (!isOver() && !this.#plan.shouldStop() && !this.#history.isLong) await sleep(50)
  }
}
