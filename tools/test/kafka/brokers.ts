// What all runs of a Kafka test share: the brokers' addresses, the constraints of the cluster, and the names of the
// topics and groups that must still be removed.

import { setTimeout as sleep } from "node:timers/promises"
import type { KafkaCapabilities } from "../../strict/kafka/state.ts"
import { asConnectionError, ConnectionError } from "../../wire/connection-error.ts"
import type { Address } from "../../wire/dial.ts"
import { KafkaConnection } from "../../wire/kafka/connection.ts"
import { type Api, apis } from "../../wire/kafka/messages.ts"
import { commonVersions, type OfferedVersions } from "../../wire/kafka/negotiation.ts"
import { formatAddress } from "../../wire/url.ts"
import type { VersionUse } from "../report.ts"
import { RunLimiter } from "../run-limiter.ts"
import type { TestConnectOptions } from "../server.ts"
import { BlockedError, MissingResponseError } from "../server.ts"
import { type ClusterConstraints, defaultConstraints } from "./constraints/constraints.ts"
import { below } from "./constraints/settings.ts"
import type { DiscoveredCluster } from "./discovery.ts"
import { PrejoinedGroupPool } from "./groups/prejoined-groups.ts"
import { KafkaRunLink } from "./link.ts"

/**
 * Settings and quotas with which a broker closes or delays new connections. The test stays far below `manyConnections`.
 */
const connectionLimits = [
  "max.connections.per.ip",
  "max.connections",
  "max.connection.creation.rate",
  "connection_creation_rate",
]
const manyConnections = 500

/** The brokers of a cluster, each with the one address that we may connect to. */
export class TestedBrokers {
  readonly ids: readonly number[]
  readonly first: number
  readonly offer: KafkaCapabilities
  readonly addresses: ReadonlyMap<number, Address>
  /** In milliseconds. */
  readonly timeout: number
  readonly prefix: string
  /** The names that are still to be removed. A name is added before the request that creates it. */
  readonly created = { topics: new Set<string>(), groups: new Set<string>() }
  /** A request to remove something got no response. Then runs leave that to the end of the test. */
  isRemovalStuck = false
  readonly hasAuthorizer: boolean
  readonly constraints: ClusterConstraints
  readonly limiter = new RunLimiter(Number.POSITIVE_INFINITY)
  /** A broker has refused a connection, so the test opens as few as it can. */
  isConnectionLimited = false
  /** The end of the longest pause that a quota has asked for, and the APIs that got one. */
  throttledUntil = 0
  readonly throttled = new Set<Api>()
  readonly prejoinedGroups: PrejoinedGroupPool = new PrejoinedGroupPool(this)
  readonly #connectOptions: TestConnectOptions
  readonly #offered: OfferedVersions
  readonly #used = new Map<Api, Set<number>>()
  #links = 0

  constructor({ addresses, offered, hasAuthorizer }: DiscoveredCluster, connectOptions: TestConnectOptions) {
    this.addresses = addresses
    this.ids = [...addresses.keys()]
    this.first = this.ids[0] ?? 0
    this.timeout = connectOptions.timeout
    this.prefix = connectOptions.prefix
    this.hasAuthorizer = hasAuthorizer
    this.constraints = defaultConstraints(addresses.size)
    this.#connectOptions = connectOptions
    this.#offered = offered
    this.offer = {
      brokers: addresses.size,
      versions: Object.fromEntries((Object.keys(apis) as Api[]).map((api) => [api, commonVersions(offered, api)])),
      levels: Object.fromEntries(offered.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel])),
    }
  }

  /**
   * Creates the link of one run. Its topic ends with `t`, so that no name of one link begins with the topic of another,
   * and a run can remove its own names by prefix. `isOver` ends the link's waiting.
   */
  newLink(isOver: () => boolean = () => false, without: readonly string[] = []): KafkaRunLink {
    this.#links += 1
    return new KafkaRunLink(this, `${this.prefix}-${this.#links}t`, isOver, without)
  }

  /**
   * Tries again for a while if a limit on connections may be in the way. Throws `BlockedError` or
   * `MissingResponseError`.
   */
  async connect(broker: number, isOver: () => boolean = () => false): Promise<KafkaConnection> {
    const address = this.addresses.get(broker)
    if (address === undefined)
      throw new MissingResponseError(`the response names broker ${broker}, which the cluster does not have`)
    const end = performance.now() + this.timeout / 4
    for (;;) {
      const opened = await KafkaConnection.open(address, this.#connectOptions).catch(asConnectionError)
      if (!(opened instanceof ConnectionError)) return opened
      const limit = ["closedByServer", "timedOut"].includes(opened.kind) ? this.#connectionLimit() : undefined
      if (limit === undefined) throw new MissingResponseError(`${formatAddress(address)}: ${opened.message}`)
      this.isConnectionLimited = true
      this.limiter.halve()
      this.constraints.notes.add(`The test reduced its parallel runs, because ${limit}`)
      if (performance.now() > end || isOver()) throw new BlockedError(limit)
      await sleep(100)
    }
  }

  #connectionLimit(): string | undefined {
    const { settings } = this.constraints
    const effect = "limits connections"
    const general = connectionLimits.map((name) => settings.blame(name, below(manyConnections), effect)).find(Boolean)
    return (general ?? settings.blame("max.connections.per.ip.overrides", Boolean, effect))?.message
  }

  /**
   * Whether the next request will arrive well before the login ends, and before the broker calls the connection idle.
   * `loginAge` is the share of the SASL session's lifetime that has passed.
   */
  isFresh({ isOpen, loginAge, idleTime }: KafkaConnection): boolean {
    return (
      isOpen &&
      loginAge < 0.5 &&
      (idleTime < 100 || idleTime < this.constraints.settings.least("connections.max.idle.ms") / 2)
    )
  }

  noteThrottling(api: Api, pause: number): void {
    this.throttled.add(api)
    this.throttledUntil = Math.max(this.throttledUntil, performance.now() + pause)
  }

  noteUse(api: Api, version: number): void {
    this.#used.set(api, (this.#used.get(api) ?? new Set<number>()).add(version))
  }

  versions(): readonly VersionUse[] {
    return this.#offered.apiKeys.flatMap(({ apiKey, minVersion, maxVersion }) => {
      const found = [...this.#used].find(([api]) => apis[api].key === apiKey)
      if (found === undefined) return []
      const [api, used] = found
      return [{ api, offered: [minVersion, maxVersion] as const, used: [...used].sort((a, b) => a - b) }]
    })
  }
}
