// The second phase of a test. Several clients work at once, during the user's faults if there are any. The history
// checker of `quorate judge` then checks what they saw.

import { closeSync, existsSync, openSync, rmSync } from "node:fs"
import type { ReportedDoubt } from "../../../src/report/report.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { HistoryRecorder } from "../../wire/recorder/history.ts"
import { defaults, type TestOptions } from "../options.ts"
import type { TestReport } from "../report.ts"
import type { TestedServer } from "../server.ts"
import type { PhaseResults } from "../verdict.ts"
import { startTimer } from "./deadline.ts"
import { WorkloadRunner } from "./phase.ts"
import { concurrency, type LiveProperties } from "./properties.ts"
import { type ConcurrentResults, createConcurrentResults, createUncheckedResults } from "./results.ts"

/** Milliseconds for the workload and the history check together, so that a test without faults ends soon. */
const phaseBudget = 11_500
/** After faults the history is longer, so its check gets this many request timeouts of its own. */
const checkTimeouts = 6

/** Calls a function that writes a file, and deals with its failure. */
export type AttemptOutput = (file: string, write: () => void) => void

/** Decides whether the phase runs and with which features, and adds its results to those of the first phase. */
export class ConcurrentTest {
  readonly notes: string[] = []
  readonly doubts: ReportedDoubt[] = []
  requests = 0
  readonly #history: HistoryRecorder
  readonly #properties: LiveProperties
  readonly #options: TestOptions
  readonly #isChosen: boolean
  #error: QuorateError | undefined

  /** Refuses options that cannot work, before the test connects. */
  constructor(system: TestReport["system"], properties: LiveProperties, options: TestOptions) {
    const { fault, record, replay, features, seed = defaults.seed } = options
    this.#history = new HistoryRecorder(system, {}, { seed })
    this.#properties = properties
    this.#options = options
    this.#isChosen = replay === undefined && features?.includes(concurrency) !== false
    if (!this.#isChosen && (fault ?? record) !== undefined)
      throw new QuorateError(
        "USAGE",
        `the fault and record options need the feature ${concurrency}, and cannot be combined with replay`,
      )
    if (record !== undefined) checkRecord(record)
  }

  /** Adds its row and its divergences to those of the first phase. */
  async run(server: TestedServer, first: PhaseResults): Promise<PhaseResults> {
    const { row, divergences, requests, isUndecided } = await this.#results(server, first)
    if (divergences.length > 1)
      this.notes.push("The divergences of the concurrent clients may share one cause. Start with the first.")
    this.requests = requests
    if (isUndecided)
      this.doubts.push({
        kind: "unchecked-history",
        says: "the history of the concurrent clients could not be checked",
      })
    const isInterrupted = this.#isChosen && this.#options.shouldStop?.() === true
    return {
      ...first,
      ...(isInterrupted && { stoppedBy: "interrupt" }),
      features: [...first.features, row],
      divergences: [...first.divergences, ...divergences],
    }
  }

  async #results(server: TestedServer, first: PhaseResults): Promise<ConcurrentResults> {
    const {
      seed = defaults.seed,
      faults = defaults.faults,
      fault,
      known = [],
      shouldStop = () => false,
    } = this.#options
    if (!this.#isChosen) return createUncheckedResults(this.#properties, "not chosen")
    if (first.stoppedBy === "server" || shouldStop())
      return createUncheckedResults(this.#properties, "the test had stopped")
    const blocker = server.blockers?.(concurrency)
    if (blocker !== undefined) return createUncheckedResults(this.#properties, blocker)
    const history = this.#history
    const timeout = (this.#options.timeout ?? defaults.timeout) * 1000
    const workload = server.createWorkload({
      history,
      seed,
      timeout,
      hasFaults: fault !== undefined,
      mayUse: (feature) => this.#mayUse(feature, first, server.concurrentBlockers?.(feature)),
      isViolated: (rule) => first.divergences.some(({ id }) => id === rule),
      note: (text) => this.notes.push(text),
    })
    const isPhaseOver = startTimer(Math.max(phaseBudget, timeout))
    const outcome = await new WorkloadRunner(workload, history, { timeout, fault, faults, shouldStop }).run(() =>
      server.isAlive(),
    )
    this.#error = outcome.error
    if (fault !== undefined && history.isLong)
      this.notes.push("The faults ended early, because the history grew too long.")
    const isLate = fault === undefined ? isPhaseOver : startTimer(checkTimeouts * timeout)
    return createConcurrentResults(this.#properties, history.lines, outcome, {
      known,
      isLate: () => isLate() || shouldStop(),
    })
  }

  /** After the cleanup: writes the record, and throws the error of a fault that has failed. */
  end(leftovers: readonly string[], attempt: AttemptOutput = withFileError): void {
    const { record } = this.#options
    if (record !== undefined) attempt(record, () => this.#history.save(record))
    if (this.#error === undefined) return
    if (leftovers.length > 0) this.#error.message += `\nThe test could not remove ${leftovers.join(", ")}.`
    throw this.#error
  }

  #mayUse(feature: string, first: PhaseResults, blocker: string | undefined): boolean {
    const reason = findSkipReason(feature, first, this.#options.features) ?? blocker
    if (reason !== undefined)
      this.notes.push(`The concurrent clients skipped the feature ${feature}, because ${reason}.`)
    return reason === undefined
  }
}

/**
 * The clients use only the features whose guarantees held in the first phase. If the second phase alone was chosen, it
 * uses all features.
 */
function findSkipReason(
  feature: string,
  { features, divergences }: PhaseResults,
  chosen: TestOptions["features"],
): string | undefined {
  if (features.some(({ name, status }) => name === feature && status === "not offered")) return "it is not offered"
  if (chosen?.includes(feature) === false && chosen.some((name) => name !== concurrency)) return "it was not chosen"
  const broken = divergences.find((one) => one.feature === feature && one.rule.kind === "guarantee")
  return broken && `it violated the rule ${broken.id}`
}

/** Rejects a file that cannot be written. An existing file stays as it is. */
function checkRecord(file: string): void {
  withFileError(file, () => {
    const isNew = !existsSync(file)
    closeSync(openSync(file, "a"))
    if (isNew) rmSync(file)
  })
}

function withFileError(file: string, write: () => void): void {
  try {
    write()
  } catch (cause) {
    throw new QuorateError("FILE", `cannot write the history to ${file}: ${(cause as Error).message}`, { cause })
  }
}
