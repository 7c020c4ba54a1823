import { setTimeout as sleep } from "node:timers/promises"
import { InconclusiveRoundError } from "./errors.ts"

/** A state in which the cluster may have settled. */
export interface SettleCandidate {
  /** Two candidates with the same text show the same state. */
  readonly text: string
  /** Work that a healthy cluster would still do. A fault of Kafka can leave it undone forever. */
  readonly unfinished: readonly string[]
  /** Waits until the servers have done the work in their queues. False if one did not get that far. */
  readonly flush: () => Promise<boolean>
}

export interface SettleTimeouts {
  /**
   * How long unfinished work must stand still before it counts as stuck. Longer than each timer that could finish it.
   */
  readonly stuckMs: number
  readonly giveUpMs: number
}

/** Time in milliseconds. */
export interface SettleClock {
  readonly now: () => number
  readonly sleep: (ms: number) => Promise<unknown>
}

/** The pause between two looks, and how often servers must have emptied their queues before work counts as stuck. */
const pauseMs = 150
const flushesIfStuck = 5

/**
 * Waits until the cluster has settled: no work is left, and the state is the same before and after the servers empty
 * their queues.
 */
export class SettleDetector {
  readonly #times: SettleTimeouts
  readonly #clock: SettleClock
  #stuck: readonly string[] = []

  constructor(times: SettleTimeouts, clock: SettleClock = { now: () => performance.now(), sleep }) {
    this.#times = times
    this.#clock = clock
  }

  /** The work that was stuck when the cluster last settled. The next `find` does not wait for it again. */
  get stuck(): readonly string[] {
    return this.#stuck
  }

  /** Polls `look` until the cluster has settled. `look` returns a string, the reason, while it surely has not. */
  async find<Found extends SettleCandidate>(look: () => Promise<Found | string>): Promise<Found> {
    const { now, sleep } = this.#clock
    let same = { text: "", since: 0, flushes: 0 }
    let reason = ""
    const end = now() + this.#times.giveUpMs
    while (now() < end) {
      const seen = await look()
      const text = typeof seen === "string" ? "" : JSON.stringify([seen.text, seen.unfinished])
      if (text !== same.text) same = { text, since: now(), flushes: 0 }
      const [open] = typeof seen === "string" ? [seen] : seen.unfinished.filter((work) => !this.#stuck.includes(work))
      reason = open ?? "its state keeps changing, or a server does not keep up"
      // New unfinished work is waited for until it has stood still for `stuckMs`. After that, or if there is none, the
      // state must stay the same across the flushes, because work in a server's queue could still change it.
      if (typeof seen === "string" || (open !== undefined && now() - same.since < this.#times.stuckMs))
        await sleep(pauseMs)
      else if (same.flushes < (open === undefined ? 1 : flushesIfStuck)) {
        if (await seen.flush()) same.flushes += 1
      } else {
        this.#stuck = seen.unfinished
        return seen
      }
    }
    throw new InconclusiveRoundError("restless", `${reason}.`)
  }
}
