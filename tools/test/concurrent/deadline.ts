import { setTimeout as sleep } from "node:timers/promises"
import type { RecordedOutcome } from "../../wire/recorder/history.ts"

/** Retry backoff in milliseconds. The cap lets the test notice a recovery soon. */
const backoff = { first: 20, max: 300 }

class DeadlineExceededError extends Error {}

/**
 * Limits the time of one stage of the concurrent phase, whatever the server does, and says what it still waited for.
 */
export class PhaseDeadline {
  readonly #isOver: () => boolean
  /** The last error of each thing that the stage waits for. */
  readonly #awaited = new Map<string, string>()
  #hasRun = false

  constructor(isOver: () => boolean) {
    this.#isOver = isOver
  }

  get isOver(): boolean {
    return this.#hasRun || this.#isOver()
  }

  /** Returns when the stage ends or the time is over. In that case it returns what the stage still waited for. */
  async run(stage: (deadline: PhaseDeadline) => Promise<void>): Promise<string | undefined> {
    const watch = async (): Promise<never> => {
      while (!this.isOver) await sleep(50)
      throw new DeadlineExceededError()
    }
    try {
      await Promise.race([stage(this), watch()])
      return undefined
    } catch (error) {
      if (!(error instanceof DeadlineExceededError)) throw error
      const [first] = this.#awaited
      if (first === undefined) return "the clients (no response)"
      const [what, last] = first
      return `${what} (${last})`
    } finally {
      // The race cancels nothing, so this ends the watch, and the retries of a stage that is still running.
      this.#hasRun = true
    }
  }

  /** Sends a request until it succeeds. If the time runs out first, the stage ends here. */
  async retry<Observed>(what: string, send: () => Promise<RecordedOutcome<Observed>>): Promise<Observed> {
    this.#awaited.set(what, "no response")
    for (let pause = backoff.first; !this.isOver; pause = Math.min(2 * pause, backoff.max)) {
      const outcome = await send()
      if (outcome.type === "ok") {
        this.#awaited.delete(what)
        return outcome
      }
      if (outcome.error !== undefined) this.#awaited.set(what, outcome.error)
      await sleep(pause)
    }
    throw new DeadlineExceededError()
  }
}

/** Returns a function that says whether so many milliseconds have passed since this call. */
export function startTimer(milliseconds: number): () => boolean {
  const end = performance.now() + milliseconds
  return () => performance.now() > end
}
