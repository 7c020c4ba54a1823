// Keeps the memory and the lines of a check bounded, although a run keeps every message until its end.
//
// Invariants: while messages are large, a batch goes in several requests, and the newer runs wait for the older ones. Neither changes a
// run. Some request is always under way while another waits.

import { invariant } from "../../support/errors.ts"
import { formatNumber, truncateLine } from "../../support/text.ts"
import { TooLarge } from "../protocol/connection.ts"
import type { NodeStep } from "../protocol/steps.ts"
import { type KeepMessage, MessageText } from "./exact-json.ts"

/** In characters. */
export interface MessageLimits {
  /** One message. */
  readonly message: number
  /** The messages of one request, unless it has only one. */
  readonly request: number
  /** All messages of one run. */
  readonly run: number
  /** The messages of all runs together. Above this limit, only the oldest run goes on, and the others wait. */
  readonly concurrent: number
  /**
   * The hard limit for all runs together. It is higher than `concurrent`, because responses that were under way before
   * the first large one can exceed that.
   */
  readonly total: number
}

const defaultLimits: MessageLimits = {
  message: 2 ** 22,
  request: 2 ** 21,
  run: 2 ** 28,
  concurrent: 2 ** 26,
  total: 2 ** 30,
}

const advice = "Keep the messages in a list in your program, and send an index"

type SendSteps = (steps: readonly NodeStep[], keep: KeepMessage) => unknown

/** The messages of one run. */
export interface RunMessages {
  /** Returns the outputs of the steps. */
  take(steps: readonly NodeStep[], send: SendSteps): unknown
  release(): void
}

interface WaitingRequest {
  readonly runNumber: number
  resume(): void
}

/** One for all programs of a check. */
export class MessageMemory {
  readonly #limits: MessageLimits
  readonly #waiting: WaitingRequest[] = []
  #keptLength = 0
  #longestMessage = 0
  /** The most that one response has added. */
  #longestResponse = 0
  #requestsUnderWay = 0
  #runCount = 0

  constructor(limits = defaultLimits) {
    this.#limits = limits
  }

  beginRun(): RunMessages {
    this.#runCount += 1
    const runNumber = this.#runCount
    const messages: MessageText[] = []
    let length = 0
    let lengthAtRequest = 0

    const keep: KeepMessage = (text, label) => {
      this.#checkLimits(text, label, length)
      length += text.length
      this.#keptLength += text.length
      this.#longestMessage = Math.max(this.#longestMessage, text.length)
      this.#longestResponse = Math.max(this.#longestResponse, length - lengthAtRequest)
      // A copy, because a slice would keep its whole line in memory.
      const message = new MessageText(Buffer.from(text).toString())
      messages.push(message)
      return message
    }

    const takeInParts = async (steps: readonly NodeStep[], send: SendSteps): Promise<unknown> => {
      const outputs: unknown[] = []
      while (outputs.length < steps.length) {
        const count = Math.max(1, Math.floor(this.#limits.request / this.#longestMessage))
        const part = steps.slice(outputs.length, outputs.length + count)
        lengthAtRequest = length
        const result = await this.#sendInTurn(runNumber, () => send(part, keep))
        if (!Array.isArray(result) || result.length !== part.length) return result
        for (const output of result) outputs.push(output)
      }
      return outputs
    }

    return {
      // Until some message has been kept as text, all messages are small numbers, so a batch needs neither parts nor a turn.
      take: (steps, send) => (this.#longestMessage === 0 ? send(steps, keep) : takeInParts(steps, send)),
      release: () => {
        // A finished run stays in memory until it is counted, and its timeline needs only the labels.
        for (const message of messages.splice(0)) message.text = ""
        this.#keptLength -= length
        length = 0
      },
    }
  }

  #checkLimits({ length }: string, label: unknown, lengthOfRun: number): void {
    const { message, run, total } = this.#limits
    if (length > message)
      throw new TooLarge(
        `the message "${truncateLine(String(label), 60)}" has ${formatNumber(length)} characters, and the limit is ${formatNumber(message)}. ${advice}`,
      )
    if (lengthOfRun + length > run)
      throw new TooLarge(
        `the messages of one run have more than ${formatNumber(run)} characters, and each is kept because it may arrive late. ${advice}`,
      )
    if (this.#keptLength + length > total)
      throw new TooLarge(`the messages of all clusters have more than ${formatNumber(total)} characters. ${advice}`)
  }

  #hasRoom(): boolean {
    return this.#keptLength + (this.#requestsUnderWay + 1) * this.#longestResponse <= this.#limits.concurrent
  }

  async #sendInTurn(runNumber: number, send: () => unknown): Promise<unknown> {
    if (this.#waiting.length === 0 && this.#hasRoom()) this.#requestsUnderWay += 1
    else
      await new Promise<void>((resume) => {
        this.#waiting.push({ runNumber, resume })
        setImmediate(this.#resumeOldest)
      })
    try {
      return await send()
    } finally {
      this.#requestsUnderWay -= 1
      if (this.#waiting.length > 0) setImmediate(this.#resumeOldest)
    }
  }

  /**
   * Lets waiting requests go, those of the oldest run first. It is called through `setImmediate`, so the run that has
   * just got a response has already made its next request, and keeps its turn.
   */
  readonly #resumeOldest = (): void => {
    this.#waiting.sort((a, b) => a.runNumber - b.runNumber)
    while (this.#waiting.length > 0 && (this.#requestsUnderWay === 0 || this.#hasRoom())) {
      this.#requestsUnderWay += 1
      this.#waiting.shift()?.resume()
    }
    invariant(this.#waiting.length === 0 || this.#requestsUnderWay > 0, "a request waits, but none is under way")
  }
}
