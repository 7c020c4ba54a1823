import { setTimeout as sleep } from "node:timers/promises"
import { cached } from "../../../../src/support/collections.ts"
import { AdminClient } from "../../../real-servers/admin-client.ts"
import type { RealKafkaCluster } from "../../../real-servers/kafka-cluster.ts"
import { startupPolling } from "../../../real-servers/waiting.ts"
import type { KafkaConnection } from "../../../wire/kafka/connection.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../../wire/kafka/messages.ts"
import { namedVersions } from "../../../wire/kafka/messages.ts"

/** A busy broker gets this long for a response. */
const requestMs = 10_000
const retryMs = 50

/** Real brokers have not done what a run needs. That says nothing about the application. */
export class BrokerTrouble extends Error {}

/** Quorate's own connections to real brokers. They bypass the proxies, so no trigger sees them. */
export class DirectClient {
  readonly servers: RealKafkaCluster
  readonly #shouldStop: () => boolean
  /** Each request has a connection to itself, so that a waiting write holds up no read. */
  readonly #idle = new Map<number, KafkaConnection[]>()
  #isClosed = false

  constructor(servers: RealKafkaCluster, shouldStop: () => boolean) {
    this.servers = servers
    this.#shouldStop = shouldStop
  }

  get isStopped(): boolean {
    return this.#isClosed || this.#shouldStop()
  }

  /** Undefined without a broker, or without a response. */
  async ask<A extends Api>(
    broker: number | null | undefined,
    api: A,
    request: KafkaRequests[A],
  ): Promise<KafkaResponses[A] | undefined> {
    if (!broker || !this.servers.isRunning(broker)) return undefined
    const idle = cached(this.#idle, broker, () => [])
    while (idle.at(-1)?.isOpen === false) idle.pop()
    const connection = idle.pop() ?? (await this.servers.connect(broker, requestMs))
    if (connection === undefined) return undefined
    const response = await connection.call(api, request, { maxVersion: namedVersions[api] })
    idle.push(connection)
    return typeof response === "string" ? undefined : response
  }

  adminAt(broker: number | undefined): AdminClient {
    return new AdminClient((api, request) => this.ask(broker, api, request))
  }

  /** Repeats an attempt until it gives neither undefined nor false. Throws `BrokerTrouble` if time runs out, or the run stops. */
  async until<Value>(
    what: string,
    attempt: () => Promise<Value | undefined | false> | Value | undefined | false,
    seconds = startupPolling.seconds,
  ): Promise<Value> {
    const deadline = performance.now() + 1000 * seconds
    while (!this.isStopped && performance.now() < deadline) {
      const value = await attempt()
      if (value !== undefined && value !== false) return value
      await sleep(retryMs)
    }
    throw new BrokerTrouble(this.isStopped ? "the run was stopped" : `Quorate waited ${seconds} s in vain for ${what}`)
  }

  /** Ends the servers, and with them all connections. */
  close(): Promise<void> {
    this.#isClosed = true
    return this.servers.close()
  }
}
