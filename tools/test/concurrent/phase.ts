// The stages of the concurrent phase: prepare, let the clients work, inject each fault and wait for recovery, and read
// everything back. Each stage has a deadline, so a server that hangs cannot hang the test.

import { setTimeout as sleep } from "node:timers/promises"
import type { QuorateError } from "../../../src/support/errors.ts"
import { formatAsSeconds } from "../../wire/connection-error.ts"
import type { HistoryRecorder } from "../../wire/recorder/history.ts"
import type { ServerFaultInjector } from "../options.ts"
import { PhaseDeadline, startTimer } from "./deadline.ts"
import { inject } from "./fault.ts"
import type { ConcurrentWorkload } from "./workload.ts"

export interface PhaseOptions {
  /** Milliseconds that a response may take. All limits grow with it. */
  readonly timeout: number
  readonly fault?: ServerFaultInjector | undefined
  readonly faults: number
  readonly shouldStop: () => boolean
}

/** How the phase went, apart from the responses in its history. */
export interface PhaseOutcome {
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
const minimumWork = { time: 3500, lines: 600 }

/** Milliseconds for which clients work before the first fault, and after each recovery. */
const faultFreeTime = 1500
/** Milliseconds that a phase without faults may take, however short the request timeout is. */
const shortestLimit = 10_000
/** The share of that limit for the workload. The rest is left for the final reads. */
const workShare = 0.65
/** A restart takes far longer than a request, so a fault and its recovery each get this many request timeouts. */
const faultTimeouts = 12
/** Request timeouts left after an interrupt or a failure. Recovery gets more, because the cleanup needs the servers. */
const graceTimeouts = { recovery: 3, finish: 0.3 }

/**
 * Lets clients work at once, during the user's faults if there are any, and then reads all that they wrote. The history
 * has two size limits: at `isLong` the clients stop, which leaves room for the final reads, and at `isEnded` it takes
 * no more lines.
 */
export class WorkloadRunner {
  readonly #outcome: PhaseOutcome = { recoveries: 0 }
  readonly #workload: ConcurrentWorkload
  readonly #history: HistoryRecorder
  readonly #options: PhaseOptions
  /** Milliseconds for a whole phase without faults. */
  readonly #limit: number
  /** Milliseconds for a fault, and again for the recovery. */
  readonly #faultTimeout: number

  constructor(workload: ConcurrentWorkload, history: HistoryRecorder, options: PhaseOptions) {
    this.#workload = workload
    this.#history = history
    this.#options = options
    this.#limit = Math.max(shortestLimit, options.timeout)
    this.#faultTimeout = faultTimeouts * options.timeout
  }

  /** Runs all stages. If they did not finish for no known reason, `isAlive` tells whether a server has died. */
  async run(isAlive: () => Promise<boolean>): Promise<PhaseOutcome> {
    const outcome = this.#outcome
    try {
      await this.#stages()
    } finally {
      this.#history.end()
      this.#workload.close()
    }
    const isSuspect = outcome.unfinished !== undefined && outcome.outage === undefined && outcome.error === undefined
    if (isSuspect && !this.#options.shouldStop() && !(await isAlive()))
      outcome.outage = { after: "concurrent clients run", waited: "connect again", awaited: "no response" }
    return outcome
  }

  async #stages(): Promise<void> {
    const { fault, shouldStop } = this.#options
    const outcome = this.#outcome
    const workload = this.#workload
    const isLate = startTimer(this.#limit)
    const isTimeToRead = startTimer(workShare * this.#limit)
    const unprepared = await new PhaseDeadline(() => isTimeToRead() || shouldStop()).run((one) => workload.prepare(one))
    if (unprepared !== undefined) {
      outcome.unfinished = `timed out waiting for ${unprepared}`
      return
    }

    let isOver = false
    const working = workload.work(() => isOver || shouldStop() || this.#history.isLong)
    // This only prevents an unhandled rejection. `#finish` awaits `working`, and throws a client's error.
    working.catch(() => {})
    await (fault === undefined ? this.#letWork(isTimeToRead) : this.#injectFaults(fault)).finally(() => {
      isOver = true
    })
    await this.#finish(working, fault === undefined ? isLate : startTimer(this.#faultTimeout))
  }

  async #letWork(isLate: () => boolean): Promise<void> {
    const isLongEnough = startTimer(minimumWork.time)
    await this.#until(() => isLate() || (isLongEnough() && this.#history.lines.length >= minimumWork.lines))
  }

  async #injectFaults(fault: ServerFaultInjector): Promise<void> {
    const outcome = this.#outcome
    await this.#until(startTimer(faultFreeTime))
    for (let round = 1; round <= this.#options.faults && !this.#isCutShort && !this.#history.isLong; round += 1) {
      const leader = await this.#workload.leader()
      this.#history.note({ fault: round, leader })
      const error = await inject(fault, { round, ...(leader && { leader }) }, this.#faultTimeout)
      if (error !== undefined) outcome.error = error
      // The cleanup needs the servers too, so this waits a little even after an interrupt.
      const awaited = await this.#deadline(startTimer(this.#faultTimeout), graceTimeouts.recovery).run((one) =>
        this.#workload.recover(one),
      )
      if (this.#isCutShort) return
      if (awaited !== undefined) return this.#noteOutage(`fault ${round}`, awaited)
      outcome.recoveries += 1
      this.#history.note({ recovered: round })
      await this.#until(startTimer(faultFreeTime))
    }
  }

  async #finish(working: Promise<void>, isLate: () => boolean): Promise<void> {
    const outcome = this.#outcome
    const awaited = await this.#deadline(isLate, graceTimeouts.finish).run(async (deadline) => {
      await working
      await this.#workload.settle(deadline)
      if (!this.#isCutShort) await this.#workload.readToEnd(deadline)
    })
    if (this.#isCutShort) outcome.unfinished = "stopped before the final reads"
    else if (this.#history.isEnded) outcome.unfinished = "the responses were too large to keep"
    else if (awaited === undefined) outcome.recoveries += 1
    else {
      outcome.unfinished = `timed out waiting for ${awaited}`
      if (outcome.recoveries > 0) this.#noteOutage("the last fault", awaited)
    }
  }

  get #isCutShort(): boolean {
    return this.#options.shouldStop() || this.#outcome.error !== undefined || this.#outcome.outage !== undefined
  }

  /** Once the phase is cut short, the stage has only so many timeouts left. */
  #deadline(isLate: () => boolean, timeouts: number): PhaseDeadline {
    let isGraceOver: (() => boolean) | undefined
    return new PhaseDeadline(() => {
      if (this.#isCutShort) isGraceOver ??= startTimer(timeouts * this.#options.timeout)
      return isLate() || this.#history.isEnded || isGraceOver?.() === true
    })
  }

  #noteOutage(fault: string, awaited: string): void {
    if (this.#history.isEnded) return
    const waited = `wait ${formatAsSeconds(this.#faultTimeout)} for the cluster`
    this.#outcome.outage = { after: fault, waited, awaited: `still waiting for ${awaited}` }
  }

  async #until(isOver: () => boolean): Promise<void> {
    while (!isOver() && !this.#options.shouldStop() && !this.#history.isLong) await sleep(50)
  }
}
