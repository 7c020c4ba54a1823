// The requests to one adapter program, and their timeout.
//
// Invariants: the program responds in order. So the timeout applies only to the oldest pending request, and counts from the previous
// response. A program may also hold its responses back until it has read all its input. So it gets only as many requests at once
// (`#pendingMax`) as it handles well within the timeout.

import { setTimeout as sleep } from "node:timers/promises"
import * as z from "zod"
import { isRecord } from "../../support/collections.ts"
import { invariant } from "../../support/errors.ts"
import { describeFileError } from "../../support/file.ts"
import { type ProcessGroup, startGroup } from "../../support/processes/process-group.ts"
import { findSecretsInWords } from "../../support/secrets/find.ts"
import { createForeignMask } from "../../support/secrets/known.ts"
import { formatNumber, truncateLine } from "../../support/text.ts"
import { AdapterTimeout, explainInvalid, NodeFailure, ProtocolError, TooLarge } from "../protocol/connection.ts"
import { CrashReader } from "./crash-reader.ts"
import { formatRequest, type KeepMessage, readExactOutputs } from "./exact-json.ts"

/** How many lines of the adapter's stderr an error shows. */
const stderrLinesMax = 30
/** A batch of 200 steps may each send several large messages. */
const lineLengthMax = 2 ** 27
/** A response within this share of the timeout allows one more request at once, and a later one allows one less. */
const promptShare = 1 / 8
const shownLineLengthMax = 200
const readLineLengthMax = 1000
/** How long the program has to end after its input has. */
const exitMs = 2000
/** The two pipes are independent, so a log line may arrive after the response that follows it. */
const stderrLagMs = 20

const responseSchema = z.strictObject({
  id: z.int(),
  result: z.unknown().optional(),
  error: z.string().nullish(),
  failure: z.string().nullish(),
})

interface ProgramRequest {
  readonly op: string
  readonly fields: Readonly<Record<string, unknown>>
  readonly keep: KeepMessage | undefined
  writtenAt: number
  resolve(result: unknown): void
  reject(error: unknown): void
}

/** An adapter in any language. It reads one request per line from stdin, and writes one response per line to stdout. */
export class AdapterProgram {
  readonly stderr: string[] = []
  /** Set once a request has failed because the program is of no more use. */
  isSpent = false
  readonly #group: ProcessGroup
  readonly #ended: Promise<void>
  readonly #crashReader = new CrashReader()
  #lastId = 0
  /**
   * Tells what an empty `error` or `failure` means. It counts as set, unless the first response had it too, because a
   * struct of Go writes empty fields in every response.
   */
  #firstResponse: z.output<typeof responseSchema> | undefined
  /** Oldest first. There are several only if they are for different clusters. */
  readonly #pending: ProgramRequest[] = []
  /** The requests that wait for a place among the pending ones. */
  readonly #queued: ProgramRequest[] = []
  #pendingMax = 1
  readonly #seconds: number
  /** When the oldest pending request got its turn. */
  #turnBeganAt = 0
  #timer: NodeJS.Timeout | undefined
  /** The lines of the newest pending requests. */
  readonly #unwritten: string[] = []
  #isFlushDue = false
  /** Once it is set, responses can no longer be trusted. */
  #failure: Error | undefined

  /** `seconds` is the timeout of a request. */
  constructor(command: readonly string[], onLog: (line: string) => void, seconds = Number.POSITIVE_INFINITY) {
    this.#seconds = seconds
    // The program may print secrets from its command line or its environment, so they are masked in its stderr.
    const mask = createForeignMask(findSecretsInWords(command).flat())
    this.#group = startGroup(command, {
      env: process.env,
      lineLengthMax,
      onOut: (line) => this.#receive(line.trim()),
      onErr: (printed) => {
        const line = mask(printed)
        onLog(line)
        this.#crashReader.read(truncateLine(line, readLineLengthMax))
        this.stderr.push(truncateLine(line, shownLineLengthMax))
        if (this.stderr.length > stderrLinesMax) this.stderr.shift()
      },
    })
    // The exit says more than a broken pipe does.
    this.#group.stdin.on("error", () => {})
    this.#ended = this.#group.ended.then(
      (status = "exit code 0") => this.#noteExit(status),
      (error: unknown) => this.fail(`${command[0]} cannot be started: ${describeFileError(error)}`),
    )
  }

  /** With `keep`, the result has the outputs of steps, whose messages must stay exact. */
  readonly send = (op: string, fields: ProgramRequest["fields"], keep?: KeepMessage): Promise<unknown> =>
    new Promise((resolve, reject) => {
      this.isSpent = this.#failure !== undefined
      if (this.#failure) throw this.#failure
      this.#queued.push({ op, fields, keep, writtenAt: 0, resolve, reject })
      this.#writeQueued()
    })

  #writeQueued(): void {
    while (this.#queued.length > 0 && this.#pending.length < this.#pendingMax) {
      const request = this.#queued.shift() as ProgramRequest
      request.writtenAt = performance.now()
      if (this.#pending.length === 0) this.#turnBeganAt = request.writtenAt
      if (Number.isFinite(this.#seconds)) this.#timer ??= setTimeout(this.#watchClock, 1000 * this.#seconds)
      this.#lastId += 1
      this.#pending.push(request)
      this.#unwritten.push(`${formatRequest({ id: this.#lastId, op: request.op, ...request.fields })}\n`)
    }
    if (this.#isFlushDue || this.#unwritten.length === 0) return
    this.#isFlushDue = true
    process.nextTick(this.#flush)
  }

  /**
   * Fails the oldest request if its timeout is over. `setImmediate` first lets in the responses that have arrived while
   * this process was busy.
   */
  readonly #watchClock = (): void => {
    setImmediate(() => {
      this.#timer = undefined
      const [oldest] = this.#pending
      if (oldest === undefined) return
      const leftMs = this.#turnBeganAt + 1000 * this.#seconds - performance.now()
      if (leftMs > 0) this.#timer = setTimeout(this.#watchClock, leftMs)
      else this.#failWith(new AdapterTimeout(oldest.op, this.#seconds, true))
    })
  }

  /**
   * Writes the unwritten requests, but only once they are at least half of the pending ones, because waking another
   * process costs more than several steps. The program then works on one half of the clusters while Quorate prepares the
   * other half.
   */
  readonly #flush = (): void => {
    this.#isFlushDue = false
    if (2 * this.#unwritten.length >= this.#pending.length) this.#group.stdin.write(this.#unwritten.splice(0).join(""))
  }

  fail(problem: string): void {
    this.#failWith(new ProtocolError(problem))
  }

  #failWith(error: Error): void {
    this.#failure ??= error
    this.isSpent ||= this.#pending.length > 0
    clearTimeout(this.#timer)
    for (const { reject } of [...this.#pending.splice(0), ...this.#queued.splice(0)]) reject(this.#failure)
  }

  async readLog(): Promise<string> {
    await sleep(stderrLagMs)
    return this.stderr.length === 0 ? "" : ["\nIts last lines on stderr:", ...this.stderr].join("\n  ")
  }

  #noteExit(status: string): void {
    const problem = `the program ended with ${status}`
    this.#failure ??= this.#crashReader.explain(status) ?? new Error(problem)
    this.fail(problem)
  }

  async close(): Promise<void> {
    this.#group.stdin.end()
    const timer = setTimeout(() => this.#group.kill(), exitMs)
    await this.#ended
    clearTimeout(timer)
  }

  #receive(line: string): void {
    if (line === "") return
    if (line.length >= lineLengthMax) {
      const limit = formatNumber(lineLengthMax)
      this.#failWith(new TooLarge(`expected a line of fewer than ${limit} characters, found a longer one`))
      return
    }
    const response = parseResponse(line)
    const [pending] = this.#pending
    // Ids are consecutive, so this is the id of the oldest pending request.
    const id = this.#lastId - Math.max(0, this.#pending.length - 1)
    if (pending === undefined || response?.id !== id) {
      const expected = `expected one line such as {"id":${id},"result":…} on stdout, and logs on stderr`
      this.fail(`${explainResponse(line) ?? expected}. Found: ${truncateLine(line, shownLineLengthMax)}`)
      return
    }
    this.#pending.shift()
    this.#passTurn(pending)
    const { result = null, error, failure } = response
    this.#firstResponse ??= response
    // `error` reports an error of the adapter, and `failure` the failure of a node.
    const isSet = (field: "error" | "failure"): boolean =>
      response[field] === "" ? this.#firstResponse?.[field] !== "" : typeof response[field] === "string"
    if (isSet("error")) pending.reject(new Error(error ?? ""))
    else if (isSet("failure")) pending.reject(new NodeFailure(failure ?? ""))
    else
      try {
        pending.resolve(pending.keep ? readExactOutputs(line, result, pending.keep) : result)
      } catch (problem) {
        pending.reject(problem)
      }
  }

  #passTurn({ writtenAt }: ProgramRequest): void {
    invariant(this.#timer || !Number.isFinite(this.#seconds), "the oldest request was not on the clock")
    this.#turnBeganAt = performance.now()
    const isPrompt = this.#turnBeganAt - writtenAt < promptShare * 1000 * this.#seconds
    if (!isPrompt) this.#pendingMax = Math.max(1, this.#pendingMax - 1)
    else if (this.#queued.length > 0) this.#pendingMax += 1
    this.#writeQueued()
  }
}

/** What is wrong with a line that is meant as a response. */
function explainResponse(line: string): string | undefined {
  try {
    const data: unknown = JSON.parse(line)
    return isRecord(data) && "id" in data ? explainInvalid(responseSchema, data) : undefined
  } catch {
    return undefined
  }
}

function parseResponse(line: string): z.output<typeof responseSchema> | undefined {
  try {
    const data = JSON.parse(line)
    // Nearly all lines are like this, and the schema would take longer than the parsing.
    const isPlain = Number.isInteger(data.id) && Object.keys(data).length === 2 && "result" in data
    return isPlain ? data : responseSchema.parse(data)
  } catch {
    return undefined
  }
}
