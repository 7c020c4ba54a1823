import type { ServerEvent } from "../../../src/driver/instance/recording.ts"

/**
 * Measures the longest time for which a broker has been paused or killed. If that time exceeds the broker's session,
 * the cluster may have noticed a pause that the plan meant to hide.
 */
export class DowntimeTracker {
  readonly #now: () => number
  readonly #since = new Map<number, number>()
  #endedMs = 0

  constructor(now: () => number) {
    this.#now = now
  }

  get longestMs(): number {
    return Math.max(this.#endedMs, ...[...this.#since.values()].map((since) => this.#now() - since))
  }

  note({ is, id }: Pick<ServerEvent, "is" | "id">): void {
    if (is === "resume") {
      this.#endedMs = this.longestMs
      this.#since.delete(id)
    } else if ((is === "pause" || is === "kill") && !this.#since.has(id)) this.#since.set(id, this.#now())
  }

  clear(): void {
    this.#since.clear()
    this.#endedMs = 0
  }
}
