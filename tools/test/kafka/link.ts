import { setTimeout as sleep } from "node:timers/promises"
import type { StrictResponse as Found } from "../../strict/core/exchange.ts"
import type { KafkaConnection } from "../../wire/kafka/connection.ts"
import { throttleTimeIn } from "../../wire/kafka/connection.ts"
import { keyTypes } from "../../wire/kafka/field-codes.ts"
import { type Api, type KafkaRequests, type KafkaResponses, only } from "../../wire/kafka/messages.ts"
import { BlockedError, NotOfferedError, retryBackoff, TestStoppedError } from "../server.ts"
import type { TestedBrokers } from "./brokers.ts"
import { ConnectionPool } from "./connection-pool.ts"
import { collectErrors, findConfiguredCause } from "./constraints/refusals.ts"
import { below } from "./constraints/settings.ts"
import { isRetriable, toRejection } from "./refusal.ts"
import { undo } from "./removal.ts"

export interface KafkaSendOptions {
  /** The request cannot be put into a version outside these. */
  readonly minVersion?: number | undefined
  readonly maxVersion?: number | undefined
  /** A connection of its own, for a request that waits for another one. */
  readonly channel?: string | undefined
  /** Milliseconds for which a healthy broker may hold the request, on top of the timeout. */
  readonly waits?: number | undefined
  /** The request only prepares another one. It has the newest version, and the report does not name it. */
  readonly isAuxiliary?: boolean | undefined
}

type Coordinator = Found<{ readonly nodeId: number }>

/** The lifetime in milliseconds that the test assumes if it may not read an expiry setting. */
const shortestLifetime = 2000

/**
 * One run's access to a Kafka cluster. It has the run's own topic and names, chooses the API version of each request,
 * finds coordinators, and turns errors that come from quotas, ACLs or settings into `BlockedError`. `close` removes
 * what the run has created.
 */
export class KafkaRunLink {
  readonly brokers: TestedBrokers
  readonly topic: string
  /** API versions that requests avoid, such as "JoinGroup v6". */
  readonly without: readonly string[]
  /** The id of the topic, and the leader of each partition, when the topic was last seen. */
  seen: { readonly topicId: string; readonly leaders: readonly number[] } | undefined
  /** The times of records count from this moment. It lies so far back that none is in the future. */
  readonly began = Date.now() - 5000
  /** The topic may hold a batch that old versions of Fetch cannot carry. */
  hasZstd = false
  /** How many versions below the newest the requests of the current call use. It wraps around at the oldest. */
  age = 0
  /** The API and the version of the last request that was not auxiliary. */
  via: string | undefined
  /** The API and the version of the last request, even an auxiliary one. */
  lastSent: string | undefined
  /** The responses since this was last emptied, each with the number of bytes after its last field. */
  surplus: [message: string, bytes: number][] = []
  /** Work for the end of the run, such as aborting a transaction. It is done from the last to the first. */
  readonly cleanups: (() => Promise<unknown>)[] = []
  readonly pool: ConnectionPool
  /** When something that the run relies on may expire, by the name of the setting. */
  readonly #expiries = new Map<string, { readonly end: number; readonly isGuess: boolean }>()
  readonly #coordinators = new Map<string, Coordinator>()

  #isOver: () => boolean

  constructor(brokers: TestedBrokers, topic: string, isOver: () => boolean, without: readonly string[]) {
    this.without = without
    this.#isOver = isOver
    this.brokers = brokers
    this.topic = topic
    this.pool = new ConnectionPool(brokers, () => this.#isOver())
  }

  /**
   * The run relies on something that a broker may drop after so many milliseconds. By default, that is the value of the
   * setting.
   */
  relyOn(setting: string, lifetime = this.brokers.constraints.settings.least(setting)): void {
    const isGuess = this.brokers.constraints.settings.areHidden && !Number.isFinite(lifetime)
    const end = performance.now() + (isGuess ? shortestLifetime : lifetime)
    if (end < (this.#expiries.get(setting)?.end ?? Infinity)) this.#expiries.set(setting, { end, isGuess })
  }

  /** Set once something that the run relies on may have expired. */
  get expiry(): BlockedError | undefined {
    const expired = [...this.#expiries].find(([, { end }]) => end < performance.now())
    if (expired === undefined) return undefined
    const [setting, { isGuess }] = expired
    const effect = "is shorter than a run"
    return isGuess
      ? this.brokers.constraints.settings.blame(setting, Boolean, effect)
      : new BlockedError(`${setting} ${effect}`)
  }

  /** Throws `BlockedError` if the cluster is known not to allow something. */
  require(activity: keyof TestedBrokers["constraints"]["blockers"]): void {
    const blocker = this.brokers.constraints.blockers[activity]
    if (blocker !== undefined) throw new BlockedError(blocker, { isHarmless: true })
  }

  /** A name that belongs to this run, such as a transactional id. */
  named(name: string | number): string {
    return `${this.topic}-${name}`
  }

  /** The id of a group of this run. The group is removed afterwards. */
  group(name: string | number): string {
    this.require("groups")
    this.brokers.created.groups.add(this.named(name))
    return this.named(name)
  }

  /** A partition that does not exist is asked for at the first broker. */
  leader(partition: number): number {
    return this.seen?.leaders[partition] ?? this.brokers.first
  }

  /**
   * The version for a request of the current call: `age` versions below the newest possible one, wrapping around at the
   * oldest. If that version is in `without`, the next older one is taken. Throws `NotOfferedError` if none is left.
   */
  version(
    api: Api,
    { minVersion = 0, maxVersion = Number.POSITIVE_INFINITY, isAuxiliary }: KafkaSendOptions = {},
  ): number {
    const [first, last] = this.brokers.offer.versions[api] ?? [0, -1]
    const newest = Math.min(last, maxVersion)
    const count = newest - Math.max(first, minVersion) + 1
    for (let more = 0; more < count; more += 1) {
      const version = newest - (((isAuxiliary === true ? 0 : this.age) + more) % count)
      if (!this.without.includes(`${api} v${version}`)) return version
    }
    throw new NotOfferedError(api)
  }

  /**
   * Sends a request, and again only if a quota has refused it. Throws `BlockedError`, `MissingResponseError`,
   * `NotOfferedError` or `TestStoppedError`.
   */
  async call<A extends Api>(
    broker: number,
    api: A,
    request: KafkaRequests[A],
    sendOptions: KafkaSendOptions = {},
  ): Promise<KafkaResponses[A]> {
    if (this.#isOver()) throw new TestStoppedError()
    const version = this.version(api, sendOptions)
    const connection = await this.connection(broker, sendOptions.channel)
    this.note(api, version, sendOptions)
    const response = await connection.call(api, request, {
      version,
      timeout: this.brokers.timeout + (sendOptions.waits ?? 0),
      onSurplus: (bytes) => this.surplus.push([`${api} v${version}`, bytes]),
    })
    if (typeof response === "string") throw this.pool.explainNoResponse(connection, `${api} v${version}`)
    const pause = throttleTimeIn(response)
    if (pause > 0) this.brokers.noteThrottling(api, pause)
    for (const refused of collectErrors(response)) {
      if (refused.error === "THROTTLING_QUOTA_EXCEEDED")
        return this.#callAgain(pause, () => this.call(broker, api, request, sendOptions))
      const limit = api === "JoinGroup" ? "group.max.size" : "group.consumer.max.size"
      const full =
        refused.error === "GROUP_MAX_SIZE_REACHED" &&
        this.brokers.constraints.settings.blame(limit, below(10), "allows no further member")
      if (full) throw full
      const cause = findConfiguredCause(api, refused)
      if (cause !== undefined) throw new BlockedError(cause)
    }
    return response
  }

  /** Counts a version as used. `call` does so by itself. */
  note(api: Api, version: number, { isAuxiliary }: KafkaSendOptions = {}): void {
    this.brokers.noteUse(api, version)
    this.lastSent = `${api} v${version}`
    if (isAuxiliary !== true) this.via = this.lastSent
  }

  connection(broker: number, channel = ""): Promise<KafkaConnection> {
    return this.pool.to(broker, channel)
  }

  /** Asks again until the response is good or the time is over, and returns the last response. */
  async until<Answer>(ask: () => Promise<Answer>, isGood: (response: Answer) => boolean): Promise<Answer> {
    // The time that quotas cost meanwhile does not count, so `waited` is subtracted here and added again below.
    const end = performance.now() + 2 * this.brokers.timeout - this.pool.waited
    for (let pause = retryBackoff.first; ; pause = Math.min(2 * pause, retryBackoff.max)) {
      const response = await ask()
      if (isGood(response) || performance.now() > end + this.pool.waited) return response
      await sleep(pause)
    }
  }

  /** Sends a request to the coordinator of a group or of a transactional id, and again while that is not ready. */
  atCoordinator<Answer extends { readonly error?: string | undefined }>(
    type: keyof typeof keyTypes,
    key: string,
    send: (broker: number) => Promise<Answer>,
  ): Promise<Answer | { readonly error: string }> {
    const name = `${type} ${key}`
    const ask = async (): Promise<Answer | { readonly error: string }> => {
      const found = this.#coordinators.get(name) ?? (await this.findCoordinator(type, key))
      if (found.error !== undefined) return { error: found.error }
      const response = await send(found.nodeId)
      if (isRetriable(response)) this.#coordinators.delete(name)
      else this.#coordinators.set(name, found)
      return response
    }
    return this.until(ask, (response) => !isRetriable(response))
  }

  /** Undoes the run as far as the server allows, and closes the connections. */
  async close(): Promise<void> {
    const end = performance.now() + this.brokers.timeout / 2
    // The cleanup must also run when the test is over, so it gets a deadline of its own.
    this.#isOver = () => performance.now() > end + this.pool.waited
    this.pool.waited = 0
    this.age = 0
    await undo(this)
    this.disconnect()
  }

  disconnect(): void {
    this.pool.close()
  }

  async findCoordinator(type: keyof typeof keyTypes, key: string): Promise<Coordinator> {
    const request = { key, coordinatorKeys: [key], keyType: keyTypes[type] }
    const response = await this.call(this.brokers.first, "FindCoordinator", request, { isAuxiliary: true })
    const { errorCode, nodeId } =
      this.version("FindCoordinator", { isAuxiliary: true }) < 4 ? response : only(response.coordinators)
    return toRejection(errorCode) ?? { nodeId }
  }

  /**
   * Repeats a request that a quota has refused. The connection pool waits for the announced `pause`. Kafka rounds a
   * short pause down to 0, so this adds what is missing to 50 ms. Each try then counts towards the pool's limit for
   * throttling.
   */
  async #callAgain<Answer>(pause: number, call: () => Promise<Answer>): Promise<Answer> {
    const more = Math.max(0, 50 - pause)
    this.pool.waited += more
    await sleep(more)
    return call()
  }
}
