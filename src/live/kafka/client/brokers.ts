import type { Address } from "../../../wire/dial.ts"
import { Connection } from "../../../wire/kafka/connection.ts"
import { type Api, apis } from "../../../wire/kafka/messages.ts"
import { commonVersions, type Offered } from "../../../wire/kafka/negotiation.ts"
import { asTrouble } from "../../../wire/trouble.ts"
import type { VersionUse } from "../../report.ts"
import type { Reach } from "../../server.ts"
import { NoAnswer } from "../../server.ts"
import { addressText } from "../../url.ts"
import type { Offer } from "../model/state.ts"
import type { Contact } from "./contact.ts"
import { Openings } from "./groups/openings.ts"
import { Link } from "./link.ts"

/** The brokers of a cluster, each with the one address that we may connect to. */
export class Brokers {
  readonly ids: readonly number[]
  readonly first: number
  readonly offer: Offer
  readonly addresses: ReadonlyMap<number, Address>
  /** In milliseconds. */
  readonly timeout: number
  readonly prefix: string
  /** The names that are still to be removed. A name is added before the request that creates it. */
  readonly created = { topics: new Set<string>(), groups: new Set<string>() }
  /** A request to remove something got no answer. Then runs leave that to the end of the test. */
  isRemovalStuck = false
  readonly openings: Openings = new Openings(this)
  readonly #reach: Reach
  readonly #offered: Offered
  readonly #used = new Map<Api, Set<number>>()
  #links = 0

  constructor({ addresses, offered }: Contact, reach: Reach) {
    this.addresses = addresses
    this.ids = [...addresses.keys()]
    this.first = this.ids[0] ?? 0
    this.timeout = reach.timeout
    this.prefix = reach.prefix
    this.#reach = reach
    this.#offered = offered
    this.offer = {
      brokers: addresses.size,
      versions: Object.fromEntries((Object.keys(apis) as Api[]).map((api) => [api, commonVersions(offered, api)])),
      levels: Object.fromEntries(offered.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel])),
    }
  }

  /** No name of one link begins with the topic of another one. `isOver` ends its waiting. */
  newLink(isOver: () => boolean = () => false, without: readonly string[] = []): Link {
    this.#links += 1
    return new Link(this, `${this.prefix}-${this.#links}t`, isOver, without)
  }

  async connect(broker: number): Promise<Connection> {
    const address = this.addresses.get(broker)
    if (address === undefined) throw new NoAnswer(`the answer names broker ${broker}, which the cluster does not have`)
    try {
      return await Connection.open(address, this.#reach)
    } catch (error) {
      throw new NoAnswer(`${addressText(address)}: ${asTrouble(error).message}`)
    }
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
