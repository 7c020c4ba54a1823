import { TimerClock } from "../wire/clock.ts"
import { BoundPorts } from "./bound-ports.ts"

/** Clients can cause any number of different warnings, and each one is remembered. */
const warningsMax = 100

/** What a served cluster or ensemble has of its process: timers, ports and a log. None of it outlives `stop`. */
export class ServerHost {
  readonly log: (line: string) => void
  /** Our own errors, and those of a user's function at a request. */
  readonly errors: unknown[] = []
  readonly clock = new TimerClock((error) => this.fail(error))
  readonly bound: BoundPorts
  readonly stopped: Promise<void>
  requestStop = (): void => {}
  readonly #warned = new Set<string>()

  constructor(node: "broker" | "server", log: (line: string) => void = () => {}) {
    this.log = log
    this.bound = new BoundPorts(node)
    this.stopped = new Promise<void>((resolve) => {
      this.requestStop = resolve
    }).then(() => {
      this.clock.stop()
      return this.bound.close()
    })
  }

  readonly stop = async (): Promise<void> => {
    this.requestStop()
    await this.stopped
    if (this.errors.length > 0) throw this.errors.pop()
  }

  /** Clients retry, so each warning is logged only once. */
  warn(line: string): void {
    if (this.#warned.has(line) || this.#warned.size >= warningsMax) return
    this.#warned.add(line)
    this.log(line)
  }

  fail(error: unknown): void {
    if (this.errors.length === 0) this.errors.push(error)
    this.warn(`error: ${error instanceof Error ? error.message : error}`)
  }
}
