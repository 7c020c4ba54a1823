import { setTimeout as sleep } from "node:timers/promises"
import { DecodeError } from "../../decode-error.ts"
import type { KafkaConnection } from "../../kafka/connection.ts"
import { throttleTimeIn } from "../../kafka/connection.ts"
import { errorName } from "../../kafka/errors.ts"
import { type Api, namedVersions } from "../../kafka/messages.ts"
import type { HistoryRecorder, RecordedOutcome } from "../history.ts"
import type { KafkaCall } from "./calls/call.ts"

/** A connection is replaced after this share of its login's lifetime, well before the broker would close it. */
const loginAgeMax = 0.5

/** What a client knows after a call. */
export type KafkaCallResult<Observed> = RecordedOutcome<Omit<Observed, "errorCode">>

/** Opens connections to brokers. Undefined if nobody responds. */
export interface BrokerConnector {
  connect(broker: number): Promise<KafkaConnection | undefined>
  onThrottled?(api: Api, pause: number): void
}

/**
 * A Kafka client whose requests and responses are written to a history, under one process name. It never retries a
 * request. The outcome is `ok`, `fail`, or `info` if the error leaves open whether a write has happened.
 */
export class KafkaClient {
  readonly #cluster: BrokerConnector
  readonly #history: HistoryRecorder
  readonly #process: string | number
  readonly #connections = new Map<number, KafkaConnection>()
  #values = 0
  #isClosed = false

  constructor(cluster: BrokerConnector, history: HistoryRecorder, process: string | number) {
    this.#cluster = cluster
    this.#history = history
    this.#process = process
  }

  /** Later requests fail at once. */
  close(): void {
    this.#isClosed = true
    for (const connection of this.#connections.values()) connection.close()
  }

  /** Values that no other record of the history has. */
  newValues(count: number): readonly string[] {
    return Array.from({ length: count }, () => `${this.#process}.${++this.#values}`)
  }

  /** Sends a request, and writes it and its response into the history. */
  record<A extends Api, Observed>(server: number, call: KafkaCall<A, Observed>): Promise<KafkaCallResult<Observed>> {
    return this.recordWork(call.f, { server, ...call.seen }, () => this.send(server, call))
  }

  /** Writes an operation that takes several requests, or none. */
  recordWork<Observed>(
    f: string,
    seen: KafkaCall<Api, unknown>["seen"],
    work: () => Promise<RecordedOutcome<Observed>>,
  ): Promise<RecordedOutcome<Observed>> {
    return this.#history.record(this.#process, f, seen, work)
  }

  /** Sends a request that the history does not show. */
  async send<A extends Api, Observed>(
    server: number,
    call: KafkaCall<A, Observed>,
  ): Promise<KafkaCallResult<Observed>> {
    const connection = await this.#connect(server)
    if (connection === undefined) return { type: "fail", error: "BROKER_NOT_AVAILABLE" }
    const failure = (error: string): KafkaCallResult<Observed> => ({
      type: call.uncertain?.includes(error) ? "info" : "fail",
      error,
    })
    const options = { timeout: call.timeout, maxVersion: call.maxVersion ?? namedVersions[call.api] }
    // A write with acks=0 gets no response, so its outcome is unknown once it has left.
    if (call.seen.acks === "0")
      return connection.sendOnly(call.api, call.request, options) ? { type: "info" } : failure("BROKER_NOT_AVAILABLE")
    const response = await connection.call(call.api, call.request, options)
    if (typeof response === "string") return failure(response)
    const pause = throttleTimeIn(response)
    if (pause > 0) this.#cluster.onThrottled?.(call.api, pause)
    // Above its quota, a fetch gets no records.
    if (pause > 0 && call.api === "Fetch") return failure("THROTTLING_QUOTA_EXCEEDED")
    try {
      const { errorCode, ...observed } = call.read(response)
      return errorCode === 0 ? { type: "ok", ...observed } : failure(errorName(errorCode))
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error
      connection.close()
      return failure("NETWORK_EXCEPTION")
    }
  }

  /** One connection to each server, opened again if it broke or its login ends soon. It waits while a quota mutes it. */
  async #connect(server: number): Promise<KafkaConnection | undefined> {
    const known = this.#connections.get(server)
    while (known?.isOpen && known.throttleTime > 0) await sleep(Math.min(50, known.throttleTime))
    if (known?.isOpen && known.loginAge < loginAgeMax) return known
    known?.retire()
    const connection = this.#isClosed ? undefined : await this.#cluster.connect(server)
    if (connection !== undefined) this.#connections.set(server, connection)
    if (this.#isClosed) connection?.close()
    return connection
  }
}
