import { mkdirSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"
import { groupBy } from "../../src/support/collections.ts"
import { QuorateError } from "../../src/support/errors.ts"
import { findRecurring, type LockstepExamination, shrinkRecording } from "./examine.ts"
import { type LockstepScript, record } from "./record.ts"
import type { DifferenceOf, LockstepTypes, RecordingOf } from "./subject.ts"

/** One call of the command for one subject: it records and examines recordings, says what it finds, and keeps the totals. */
export class LockstepSession<T extends LockstepTypes> {
  readonly #examination: LockstepExamination<T>
  readonly #print: (line: string) => void
  readonly #comparisons: T["comparison"][] = []
  /** Each symptom is shrunk once. */
  readonly #symptoms = new Set<string>()
  #differs = false
  #wasAborted = false

  constructor(examination: LockstepExamination<T>, print: (line: string) => void) {
    this.#examination = examination
    this.#print = print
  }

  /** Plays a script into the file NAME.jsonl, and examines the recording. */
  async record(script: LockstepScript<T>, name: string): Promise<void> {
    let recording: RecordingOf<T> | undefined
    await this.#onServers(name, () =>
      record(this.#examination.subject, script, (soFar) => {
        recording = soFar
        this.#save(soFar, name)
      }),
    )
    if (recording !== undefined) await this.examine(recording, name)
  }

  /** Compares a recording. If runs are allowed, only the differences that show again count, and they are shrunk into files. */
  async examine(recording: RecordingOf<T>, name: string): Promise<void> {
    const { subject, profile, runs } = this.#examination
    const comparison = subject.compare(recording, profile)
    const { differences } = comparison
    this.#comparisons.push(comparison)
    this.#print(`${name}.jsonl: rounds ${recording.rounds.length}, differences ${differences.length}`)
    if (differences.length === 0) return
    if (runs === 0) this.#differs = true
    else await this.#onServers(name, () => this.#runAgain(recording, differences, name))
  }

  /** Prints the totals, and returns the exit code. */
  finish(): number {
    if (this.#comparisons.length > 0)
      this.#print(["", ...this.#examination.subject.report(this.#comparisons)].join("\n"))
    if (this.#differs) return 1
    return this.#wasAborted ? 2 : 0
  }

  async #runAgain(recording: RecordingOf<T>, differences: readonly DifferenceOf<T>[], name: string): Promise<void> {
    const { symptomOf } = this.#examination.subject
    const again = await findRecurring(this.#examination, recording, differences)
    this.#differs ||= again.length > 0
    for (const one of differences) {
      const where = `${one.topic ? `topic ${one.topic}, ` : ""}round ${one.round + 1}`
      this.#print(
        `  ${where}: ${symptomOf(one)}. It ${again.includes(one) ? "recurs" : "does not recur"} on a new cluster.`,
      )
    }
    for (const [symptom, [earliest]] of groupBy(again, symptomOf)) {
      if (earliest === undefined || this.#symptoms.has(symptom)) continue
      this.#symptoms.add(symptom)
      await this.#shrink(recording, earliest, `${name}-shrunk-${this.#symptoms.size}`)
    }
  }

  async #shrink(recording: RecordingOf<T>, difference: DifferenceOf<T>, name: string): Promise<void> {
    const { subject, profile } = this.#examination
    const shortest = await shrinkRecording(this.#examination, recording, difference)
    this.#save(shortest, name)
    this.#print(`${name}.jsonl: ${subject.symptomOf(difference)}`)
    for (const line of subject.compare(shortest, profile).differences.slice(-1).flatMap(subject.describeDifference))
      this.#print(`  ${line}`)
  }

  #save(recording: RecordingOf<T>, name: string): void {
    mkdirSync(dirname(name), { recursive: true })
    writeFileSync(`${name}.jsonl`, this.#examination.subject.text(recording))
  }

  /** A failure of real servers ends only the work on one recording. */
  async #onServers(name: string, work: () => Promise<unknown>): Promise<void> {
    try {
      await work()
    } catch (error) {
      if (error instanceof QuorateError && error.code === "USAGE") throw error
      this.#wasAborted = true
      this.#print(`${name}.jsonl: a run was aborted. ${error}`)
    }
  }
}
