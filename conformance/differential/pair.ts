import { randomBytes } from "node:crypto"
import { once } from "node:events"
import { setTimeout as sleep } from "node:timers/promises"
import type { ServedCluster } from "../../tools/serve/library.ts"
import { collectErrors } from "../../tools/test/kafka/constraints/refusals.ts"
import type { Address } from "../../tools/wire/dial.ts"
import type { MessageStruct } from "../../tools/wire/kafka/codec.ts"
import { KafkaConnection } from "../../tools/wire/kafka/connection.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../tools/wire/kafka/messages.ts"
import { commonVersions } from "../../tools/wire/kafka/negotiation.ts"
import { findAllowedDifference } from "./allowed.ts"
import { findDifferences } from "./compare.ts"
import type { ComparedExchange } from "./exchange.ts"
import { IdMapping } from "./ids.ts"
import { ask, awaitCoordinators, awaitMarkers, awaitMetadata, type ComparedRelease } from "./kafka.ts"

type Both<Value> = Readonly<Record<"kafka" | "served", Value>>

/** The versions in which a request makes sense. */
export interface RequestVersionLimits {
  readonly min?: number
  readonly max?: number
}

interface InFlight {
  readonly connections: Both<KafkaConnection>
  readonly responses: Both<Promise<object | string>>
  /** Resolves once either server has responded. */
  readonly first: Promise<unknown>
  isDue: boolean
}

/** Milliseconds for which one server may be behind the other. */
const lagMax = 10_000

const mayBeHeld = /^(JoinGroup|SyncGroup|Fetch)$/
const goesToController = /^(Create|DeleteTopics|Elect|Update)|Alter/
const onlyReads = /Describe|List|Fetch|^(Metadata|ApiVersions|FindCoordinator|OffsetForLeaderEpoch)$/

/** Kafka and a served cluster during one run. Each request goes to both, and its caller sees only Kafka's ids and responses. */
export class ServerPair {
  readonly release: ComparedRelease
  readonly cluster: ServedCluster
  /** For requests that are not compared. */
  readonly aside: Both<KafkaConnection>
  readonly exchanges: ComparedExchange[] = []
  /** Chooses the versions of the current call: 0 is the newest. */
  age = 0
  readonly #divergence = new AbortController()
  readonly #diverged = once(this.#divergence.signal, "abort")
  readonly #prefix = `run${randomBytes(4).toString("hex")}-`
  readonly #addresses: Both<Address>
  readonly #ids = new IdMapping()
  readonly #idle: Both<KafkaConnection>[] = []
  readonly #inFlight = new Map<ComparedExchange, InFlight>()
  #turn: Promise<unknown> = Promise.resolve()

  private constructor(
    release: ComparedRelease,
    cluster: ServedCluster,
    addresses: Both<Address>,
    aside: Both<KafkaConnection>,
  ) {
    this.release = release
    this.cluster = cluster
    this.#addresses = addresses
    this.aside = aside
  }

  static async open(release: ComparedRelease, kafkaPort: number, cluster: ServedCluster): Promise<ServerPair> {
    const host = "127.0.0.1"
    const addresses = { kafka: { host, port: kafkaPort }, served: { host, port: Number(new URL(cluster.url).port) } }
    const aside = await connect(addresses)
    await Promise.all(Object.values(aside).map(awaitCoordinators))
    return new ServerPair(release, cluster, addresses, aside)
  }

  /** The servers may be in different states, so further requests are not sent. */
  get hasDiverged(): boolean {
    return this.#divergence.signal.aborted
  }

  /** A name for a topic, a group or a transactional id that no other run has. */
  named(name: string | number): string {
    return this.#prefix + name
  }

  /** The version that a request of the current call gets. Undefined if the servers share none. */
  version(api: Api, { min = 0, max = Number.POSITIVE_INFINITY }: RequestVersionLimits = {}): number | undefined {
    const ranges = Object.values(this.aside).map(({ offered }) => commonVersions(offered, api) ?? ([0, -1] as const))
    const first = Math.max(min, ...ranges.map((range) => range[0]))
    const last = Math.min(max, ...ranges.map((range) => range[1]))
    return first > last ? undefined : last - (this.age % (last - first + 1))
  }

  /** Sends a request, and waits for the response. Undefined if there is none. */
  async call<A extends Api>(
    api: A,
    request: KafkaRequests[A],
    versions?: RequestVersionLimits,
  ): Promise<KafkaResponses[A] | undefined> {
    const exchange = await this.send(api, request, versions)
    if (exchange?.isHeld) {
      await Promise.race([this.#inFlight.get(exchange)?.first, this.#diverged])
      await this.#inTurn(() => this.#collect())
    }
    return exchange?.response
  }

  /** Sends a request that the servers may hold. Its exchange is complete as soon as the request that releases it is. */
  send<A extends Api>(
    api: A,
    request: KafkaRequests[A],
    versions?: RequestVersionLimits,
  ): Promise<ComparedExchange<A> | undefined> {
    const version = this.version(api, versions)
    return this.#inTurn(async () => {
      if (version === undefined || this.hasDiverged) return undefined
      const exchange: ComparedExchange<A> = { api, version, request, isHeld: true, differences: [] }
      const connections = this.#idle.pop() ?? (await connect(this.#addresses))
      const kafka = transmit(connections.kafka, exchange)
      const served = transmit(connections.served, { ...exchange, request: this.#ids.translate(request) })
      const first = Promise.race([kafka, served]).then(() => {
        flight.isDue = true
      })
      const flight: InFlight = { connections, responses: { kafka, served }, first, isDue: false }
      this.exchanges.push(exchange)
      this.#inFlight.set(exchange, flight)
      if (!mayBeHeld.test(api)) await first
      await this.#collect()
      await this.#awaitEffects(exchange)
      return exchange
    })
  }

  /** Removes the run's topics and empty groups from Kafka. */
  async close(): Promise<void> {
    const { kafka } = this.aside
    const held = [...this.#inFlight.values()].map(({ connections }) => connections)
    this.#inFlight.clear()
    try {
      const { topics } = await ask(kafka, "Metadata", { topics: null })
      const own = topics.filter(({ name, isInternal }) => !isInternal && !this.#isForeign(name ?? ""))
      await ask(kafka, "DeleteTopics", { topics: own.map(({ topicId }) => ({ topicId })) })
      const groups = (await ask(kafka, "ListGroups", { statesFilter: ["Empty"] })).groups.map(({ groupId }) => groupId)
      await ask(kafka, "DeleteGroups", { groupsNames: groups.filter((name) => !this.#isForeign(name)) })
      if (own.some(({ name }) => !name?.includes(this.#prefix))) await awaitMetadata(kafka, this.#prefix)
    } finally {
      for (const connections of [this.aside, ...this.#idle, ...held]) disconnect(connections)
    }
  }

  readonly #isForeign = (name: string): boolean => runPrefix.test(name) && !name.includes(this.#prefix)

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#turn.then(work)
    this.#turn = result
    return result
  }

  /** Compares the responses that are due. After a round trip, a server has handled all that was sent before. */
  async #collect(): Promise<void> {
    const isAnyHeld = (): boolean => [...this.#inFlight.values()].some(({ isDue }) => !isDue)
    for (const server of [this.aside.served, this.aside.kafka, this.aside.served])
      if (isAnyHeld()) await Promise.all([ask(server, "Metadata", { topics: [] }), sleep(1)])
    for (const [exchange, flight] of this.#inFlight) if (flight.isDue) await this.#compare(exchange, flight)
  }

  async #compare(exchange: ComparedExchange, { connections, responses }: InFlight): Promise<void> {
    const late = sleep(lagMax, "no response", { ref: false })
    const kafka = await Promise.race([responses.kafka, late])
    const served = await Promise.race([responses.served, late])
    const all = findDifferences({ path: exchange.api, kafka, served }, this.#ids, this.#isForeign)
    exchange.response = typeof kafka === "string" ? undefined : (kafka as KafkaResponses[Api])
    const rows = all.map((one) => findAllowedDifference(one, exchange, this))
    if (rows.some((row) => row?.endsRun)) this.#divergence.abort()
    if (!this.hasDiverged) exchange.differences = all.filter((_, index) => rows[index] === undefined)
    exchange.isHeld = false
    if (exchange.differences.length > 0 && !onlyReads.test(exchange.api)) this.#divergence.abort()
    this.#inFlight.delete(exchange)
    if (typeof kafka === "string" || typeof served === "string") disconnect(connections)
    else this.#idle.push(connections)
  }

  /** Waits for the work that Kafka does after its response. */
  async #awaitEffects({
    api,
    version,
    request,
    response = {} as KafkaResponses[Api],
  }: ComparedExchange): Promise<void> {
    const { transactionalId, validateOnly, allowAutoTopicCreation } = request as MessageStruct
    const mayCreate =
      api === "Metadata" && (version < 4 || allowAutoTopicCreation) && collectErrors(response).length > 0
    if (mayCreate || (goesToController.test(api) && !(validateOnly && version > 0)))
      await awaitMetadata(this.aside.kafka, this.#prefix)
    if (transactionalId && (api === "EndTxn" || api === "InitProducerId"))
      await awaitMarkers(this.aside.kafka, `${transactionalId}`)
  }
}

/** Matches the beginning of the names of any run. */
export const runPrefix = /run[\da-f]{8}-/

async function connect(addresses: Both<Address>): Promise<Both<KafkaConnection>> {
  const options = { timeout: 120_000 }
  return {
    kafka: await KafkaConnection.open(addresses.kafka, options),
    served: await KafkaConnection.open(addresses.served, options),
  }
}

function disconnect({ kafka, served }: Both<KafkaConnection>): void {
  kafka.close()
  served.close()
}

/** After a write with acks=0, the next request shows whether the server has kept the connection. */
async function transmit(
  server: KafkaConnection,
  { api, version, request }: ComparedExchange,
): Promise<object | string> {
  const isSilent = (request as MessageStruct).acks === 0 && server.sendOnly(api, request, { version })
  const response = await (isSilent ? server.call("Metadata", { topics: [] }) : server.call(api, request, { version }))
  if (typeof response === "string") return server.failure?.kind === "garbled" ? server.failure.message : response
  return isSilent ? "silence" : response
}
