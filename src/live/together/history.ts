import { writeFileSync } from "node:fs"

type Fields = { readonly [name: string]: unknown }

/** `ok`: it happened. `fail`: it certainly did not. `info`: nobody knows. */
export type Outcome<Observed = Fields> =
  | ({ readonly type: "ok" } & Observed)
  | { readonly type: "fail" | "info"; readonly error?: string }

/** What clients asked for and saw, in the format that `quorate judge` reads. */
export class History {
  readonly lines: string[] = []
  readonly #start = performance.now()

  constructor(system: "kafka" | "zookeeper", config: Fields, notes: Fields = {}) {
    this.lines.push(JSON.stringify({ format: "quorate-history/1", system, config, ...notes }))
  }

  /** Writes a request, and then how it ended. */
  async record<Observed>(
    process: string | number,
    f: string,
    request: Fields,
    send: () => Promise<Outcome<Observed>>,
  ): Promise<Outcome<Observed>> {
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
    const time = Math.round((performance.now() - this.#start) * 100) / 100
    this.lines.push(JSON.stringify({ index: this.lines.length - 1, time, ...fields }))
  }
}
