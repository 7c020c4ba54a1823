import { cached } from "../../../../src/support/collections.ts"
import type { RunningTimeout } from "../../../serve/index.ts"
import { errorName, findError } from "../../../wire/kafka/errors.ts"
import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import type { ObservedRequest } from "../interface.ts"
import { transactionsTopic } from "../internal-topics.ts"
import type { DirectClient } from "./client.ts"
import type { RealMetadata } from "./metadata.ts"

/** For this long, a producer's last request says more about its transaction than the coordinator, which may not have it yet. */
const inFlightMs = 1000

interface ObservedProducer {
  timeoutMs: number
  isOpen: boolean
  heardAt: number
}

/** The application's transactions on real brokers. */
export class TransactionMirror {
  readonly #client: DirectClient
  readonly #metadata: RealMetadata
  readonly #producers = new Map<string, ObservedProducer>()

  constructor(client: DirectClient, metadata: RealMetadata) {
    this.#client = client
    this.#metadata = metadata
  }

  /** Takes a request that has reached its broker. */
  see({ api, body, response }: ObservedRequest): void {
    if (!body.transactionalId) return
    const producer = cached(this.#producers, `${body.transactionalId}`, () => ({
      timeoutMs: 0,
      isOpen: false,
      heardAt: 0,
    }))
    if (api === "InitProducerId") producer.timeoutMs = Number(body.transactionTimeoutMs)
    const isEnding = api === "EndTxn" || api === "InitProducerId"
    if (!isEnding && (response === undefined || findError(response))) return
    producer.isOpen = !isEnding
    producer.heardAt = performance.now()
  }

  timeouts(): RunningTimeout[] {
    return [...this.#producers]
      .filter(([, { isOpen }]) => isOpen)
      .map(([id, { timeoutMs }]) => ({ kind: "transaction", key: `transaction ${id}`, id, ms: timeoutMs }))
  }

  /** Returns whether the coordinator has responded, and is not late with the markers of a transaction. */
  async refresh(): Promise<boolean> {
    const askedAt = performance.now()
    const states = await this.#describe()
    let isCurrent = states !== undefined
    for (const { transactionalId, transactionState } of states ?? []) {
      const producer = this.#producers.get(transactionalId)
      if (producer === undefined || producer.heardAt > askedAt - inFlightMs) continue
      producer.isOpen = transactionState === "Ongoing"
      isCurrent &&= !transactionState.startsWith("Prepare")
    }
    return isCurrent
  }

  /** Fences the producers with an open transaction, as an administrator does. Returns whether none was left. */
  async abortOpen(): Promise<boolean> {
    const open = (await this.#describe())?.filter(({ transactionState }) => transactionState === "Ongoing")
    for (const { transactionalId, transactionTimeoutMs } of open ?? [])
      await this.#client.ask(this.#coordinator, "InitProducerId", { transactionalId, transactionTimeoutMs })
    return open?.length === 0
  }

  get #coordinator(): number | null | undefined {
    return this.#metadata.find(transactionsTopic)?.leader
  }

  async #describe(): Promise<KafkaResponses["DescribeTransactions"]["transactionStates"] | undefined> {
    const transactionalIds = [...this.#producers.keys()]
    if (transactionalIds.length === 0) return []
    const states = (await this.#client.ask(this.#coordinator, "DescribeTransactions", { transactionalIds }))
      ?.transactionStates
    return states?.some((one) => errorName(one.errorCode).includes("COORDINATOR")) ? undefined : states
  }
}
