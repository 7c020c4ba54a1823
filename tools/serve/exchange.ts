// Takes one request through a broker. It calls the handler, lets the cluster settle, and returns the response.
//
// Watchers see the request at three moments: `received` before the handler, `appended` before replication, and `done`
// before the response leaves. Triggers inject their faults there.

import { transactionLog } from "../../src/model/transactions/entries.ts"
import type { MessageStruct } from "../wire/kafka/codec.ts"
import type { ReceivedRequest } from "../wire/kafka/server-side.ts"
import { type BrokerRequestContext, findTopic, type ServedApi } from "./api.ts"
import { buildFailureResponse, parseErrorCode } from "./faults/errors.ts"
import type { CaughtRequest, MessageFields, Moment } from "./faults/types.ts"
import type { RequestWatchers } from "./faults/watchers.ts"
import { refuse } from "./usage.ts"

type HandlerResult = MessageStruct | "silence" | "close"

/** A request as watchers see it. */
export type WatchedRequest = CaughtRequest & { canFail(code: number): boolean }

/** One request in progress, with the delays and the error that watchers have given it. */
export class BrokerExchange {
  readonly #received: ReceivedRequest
  readonly #context: BrokerRequestContext
  readonly #connection: Pick<CaughtRequest, "listener" | "lose">
  readonly #watchers: RequestWatchers<WatchedRequest>
  readonly #delays: Promise<unknown>[] = []
  /** The error response that a watcher has chosen with `fail`. It replaces the handler's response. */
  #failure: HandlerResult | undefined

  constructor(
    received: ReceivedRequest,
    context: BrokerRequestContext,
    connection: Pick<CaughtRequest, "listener" | "lose">,
    watchers: RequestWatchers<WatchedRequest>,
  ) {
    this.#received = received
    this.#context = context
    this.#connection = connection
    this.#watchers = watchers
  }

  /** Returns the response, `silence` if there is none, as with acks=0, or `close` if the connection must close. */
  async run(handle: ServedApi["handle"]): Promise<HandlerResult> {
    const { api, request } = this.#received
    const {
      server: { driver },
      broker,
      isOpen,
    } = this.#context
    const life = driver.incarnationOf(broker)
    this.#announce("received")
    if (!isOpen() && this.#delays.length === 0) return "close"
    if (this.#delays.length > 0) for (const delay of this.#delays.splice(0)) await delay
    // A delayed request does not outlive the process of its broker.
    if (life !== driver.incarnationOf(broker)) return "close"
    const pending = this.#failure ?? handle(request as never, this.#context)
    if (this.#watchers.size > 0 && this.#failure === undefined) {
      // A leader appends the first write of a transaction only after it has asked the coordinator. So the coordinator's
      // log is replicated before the moment `appended`, and no other partition is.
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

  #caught(response: MessageFields | undefined): WatchedRequest {
    const received = this.#received
    const context = this.#context
    const { server, broker, clientId, isOpen } = context
    const { listener, lose } = this.#connection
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
      canFail: (code) => buildFailureResponse(received, context, code) !== undefined,
      fail: (error) => {
        this.#failure =
          buildFailureResponse(received, context, parseErrorCode(error)) ??
          refuse(`the response to this ${api} has no place for ${error}`)
      },
      topicName(fields) {
        const name = `${fields.name ?? fields.topic ?? ""}`
        const found = findTopic(context, { ...fields, name })
        return typeof found === "string" ? name : found.name
      },
    }
  }
}
