import type { KafkaRunContext } from "../context/context.ts"
import { runShell } from "../core/shell.ts"
import { waitUntil } from "../core/wait.ts"
import { sinks } from "../judge/events.ts"
import { mentions } from "../options/placeholders.ts"

const rowsMax = 100_000
/**
 * The pause between queries in seconds. It grows with the duration of a query, so that polling does not starve the
 * application.
 */
const pollPause = { first: 0.3, min: 0.5, max: 3, perQuerySecond: 6 }

/** Turns the rows that `--results` prints into outputs. Rows that were there before the first input do not count. */
export class ResultsPoller {
  readonly #context: KafkaRunContext
  readonly #command: string
  /**
   * The rows of the last query. The key is the row with the number of its occurrence, so that equal rows stay apart.
   */
  #rows: ReadonlyMap<string, string> = new Map()
  /**
   * The rows that were there before the first input, for as long as they stay. Undefined until `begin` has read them.
   */
  #before: ReadonlyMap<string, string> | undefined
  #polling: Promise<void> | undefined

  constructor(context: KafkaRunContext, command: string) {
    this.#context = context
    this.#command = command
  }

  /** The query may fail at first, because the application has not created its table yet. */
  async begin(): Promise<void> {
    await this.#read()
    this.#before ??= new Map()
    this.#polling = this.#poll().catch(this.#context.fail)
  }

  /** Reads the final rows. A query may need the running service, or a file that only a stopped one unlocks. */
  async finish(stopApplication: () => Promise<void>): Promise<void> {
    const { journal, setup } = this.#context
    await this.#polling
    if (this.#before === undefined || setup.shouldStop?.()) return stopApplication()
    // `early` and `late` are the errors of the queries before and after the stop. One success is enough. The second
    // query is left out if it needs the service's port, or if the first has succeeded in a run that had caught up.
    const early = await this.#read()
    await stopApplication()
    const isSettled = mentions(this.#command, "port") || (!early && journal.events.end[0]?.ending === "caught-up")
    const late = isSettled ? early : await this.#read(this.#rows.size)
    if (early && late) journal.add("harnessError", { message: late })
  }

  async #poll(): Promise<void> {
    const { journal, setup } = this.#context
    let pause = pollPause.first
    while (true) {
      const isOver = await waitUntil(this.#context, () => journal.isOver, pause)
      if (isOver || setup.shouldStop?.()) return
      const start = journal.now
      await this.#read()
      pause = Math.min(pollPause.max, Math.max(pollPause.min, pollPause.perQuerySecond * (journal.now - start)))
    }
  }

  /** Returns why it failed. A result with fewer than `rowsMin` rows comes from asking a service that has stopped. */
  async #read(rowsMin = 0): Promise<string | undefined> {
    const { journal } = this.#context
    const rows = new Map<string, string>()
    const counts = new Map<string, number>()
    const error = await runShell(this.#context, "--results", this.#command, {
      onLine(line) {
        if (line.trim() === "" || rows.size > rowsMax) return
        counts.set(line, (counts.get(line) ?? 0) + 1)
        rows.set(`${counts.get(line)} ${line}`, line)
      },
    })
    if (rows.size > rowsMax) return `--results printed more than ${rowsMax} rows. Narrow the query`
    if (error || rows.size < rowsMin) return error
    this.#before ??= rows
    // A row that returns to its old value is new.
    this.#before = new Map([...this.#before].filter(([slot]) => rows.has(slot)))
    const sink = sinks.results
    for (const slot of this.#rows.keys()) if (!rows.has(slot)) journal.add("removal", { sink, slot })
    for (const [slot, value] of rows)
      if (!this.#rows.has(slot) && !this.#before.has(slot)) journal.add("output", { sink, slot, key: null, value })
    this.#rows = rows
    return undefined
  }
}
