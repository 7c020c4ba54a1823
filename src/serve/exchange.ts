import { transactionLog } from "../model/transactions/entries.ts"
import type { Struct } from "../wire/kafka/codec.ts"
import type { Received } from "../wire/kafka/server-side.ts"
import { type Arrived, findTopic, type ServedApi } from "./api.ts"
import { chosenError, failureOf } from "./faults/errors.ts"
import type { CaughtRequest, MessageFields, Moment } from "./faults/types.ts"
import type { Watchers } from "./faults/watchers.ts"
import { refuse } from "./usage.ts"

type Outcome = Struct | "silence" | "close"

/** A request as watchers see it. */
export type Caught = CaughtRequest & { canFail(code: number): boolean }

/** One request on its way through a broker, where watchers can lose, delay or fail it. */
export class Exchange {
  readonly #received: Received
  readonly #at: Arrived
  readonly #line: Pick<CaughtRequest, "listener" | "lose">
  readonly #watchers: Watchers<Caught>
  readonly #delays: Promise<unknown>[] = []
  #failure: Outcome | undefined

  constructor(
    received: Received,
    at: Arrived,
    line: Pick<CaughtRequest, "listener" | "lose">,
    watchers: Watchers<Caught>,
  ) {
    this.#received = received
    this.#at = at
    this.#line = line
    this.#watchers = watchers
  }

  async run(handle: ServedApi["handle"]): Promise<Outcome> {
    const { api, request } = this.#received
    const {
      server: { driver },
      broker,
      isOpen,
    } = this.#at
    const life = driver.incarnationOf(broker)
    this.#announce("received")
    if (!isOpen() && this.#delays.length === 0) return "close"
    for (const delay of this.#delays.splice(0)) await delay
    // A delayed request does not outlive the process of its broker.
    if (life !== driver.incarnationOf(broker)) return "close"
    const pending = this.#failure ?? handle(request as never, this.#at)
    if (this.#watchers.size > 0 && this.#failure === undefined) {
      // A leader appends the first write of a transaction only after it has asked the coordinator.
      if (api === "Produce" || api === "TxnOffsetCommit") driver.settle(transactionLog)
      this.#announce("appended")
    }
    driver.settle()
    const outcome = this.#failure ?? (await pending)
    if (outcome === "close" || !isOpen()) return "close"
    this.#announce("done", outcome === "silence" ? undefined : outcome)
    for (const delay of this.#delays) await delay
    return this.#failure ?? outcome
  }

  #announce(moment: Moment, response?: MessageFields): void {
    if (this.#watchers.size > 0) this.#watchers.announce(this.#caught(response), moment)
  }

  #caught(response: MessageFields | undefined): Caught {
    const received = this.#received
    const at = this.#at
    const { server, broker, clientId, isOpen } = at
    const { listener, lose } = this.#line
    const { api, request: body } = received
    return {
      api,
      broker,
      clientId,
      listener,
      body,
      response,
      isOpen,
      lose,
      delay: (ms) => this.#delays.push(server.clock.sleep(ms)),
      hold: (until) => this.#delays.push(until),
      canFail: (code) => failureOf(received, at, code) !== undefined,
      fail: (error) => {
        this.#failure =
          failureOf(received, at, chosenError(error)) ?? refuse(`the response to this ${api} has no place for ${error}`)
      },
      topicName(fields) {
        const name = `${fields.name ?? fields.topic ?? ""}`
        const found = findTopic(at, { ...fields, name })
        return typeof found === "string" ? name : found.name
      },
    }
  }
}
