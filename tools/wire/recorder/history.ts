/**
 * Collects a history of a real cluster as lines of JSON. The first line is a header. Each request then has two lines:
 * `invoke` before it is sent, and `ok`, `fail` or `info` when its outcome is known. The lines of concurrent clients
 * interleave.
 */
import { writeFileSync } from "node:fs"

type Fields = { readonly [name: string]: unknown }

/** `ok`: it happened. `fail`: it certainly did not. `info`: nobody knows. */
export type RecordedOutcome<Observed = Fields> =
  ({ readonly type: "ok" } & Observed) | { readonly type: "fail" | "info"; readonly error?: string }

/** In characters. Clients stop at the first limit, so that the final reads fit below the second. */
const limits = { work: 24_000_000, all: 48_000_000 }

/** What clients asked for and saw, in the format that `quorate judge` reads. */
export class HistoryRecorder {
  readonly lines: string[] = []
  #header: Fields
  readonly #start = performance.now()
  #size = 0
  #isEnded = false

  constructor(system: "kafka" | "zookeeper", config: Fields, notes: Fields = {}) {
    this.#header = { format: "quorate-history/1", system, config, ...notes }
    this.describe({})
  }

  /** Whether the clients should stop their work. */
  get isLong(): boolean {
    return this.#size > limits.work
  }

  /** An ended history takes no more lines. Its open requests stay without a response. */
  get isEnded(): boolean {
    return this.#isEnded
  }

  end(): void {
    this.#isEnded = true
  }

  /** Puts facts into the header that were not known at the start. */
  describe(facts: Fields): void {
    this.#header = { ...this.#header, ...facts }
    this.lines[0] = JSON.stringify(this.#header)
  }

  /** Writes a request, and then how it ended. */
  async record<Observed>(
    process: string | number,
    f: string,
    request: Fields,
    send: () => Promise<RecordedOutcome<Observed>>,
  ): Promise<RecordedOutcome<Observed>> {
    this.#write({ process, type: "invoke", f, ...request })
    const outcome = await send()
    this.#write({ process, f, ...outcome })
    return outcome
  }

  /** The system told a client something. */
  event(process: string | number, f: string, fields: Fields = {}): void {
    this.#write({ process, type: "event", f, ...fields })
  }

  /** For people who read the history: no judge looks at it. */
  note(fields: Fields): void {
    this.#write({ type: "note", ...fields })
  }

  save(file: string): void {
    writeFileSync(file, `${this.lines.join("\n")}\n`)
  }

  #write(fields: Fields): void {
    if (this.#isEnded) return
    const time = Math.round((performance.now() - this.#start) * 100) / 100
    const line = JSON.stringify({ index: this.lines.length - 1, time, ...fields })
    this.#size += line.length
    if (this.#size > limits.all) this.end()
    else this.lines.push(line)
  }
}
