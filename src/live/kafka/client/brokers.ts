import { Connection } from "../../../wire/kafka/connection.ts"
import { type Api, apis } from "../../../wire/kafka/messages.ts"
import type { Reach } from "../../options.ts"
import type { VersionUse } from "../../report.ts"
import { type Address, NoAnswer } from "../../server.ts"
import { addressText } from "../../url.ts"
import type { Offer } from "../model/state.ts"

/** The brokers of a cluster, each with the one address that we may connect to. */
export class Brokers {
  readonly ids: readonly number[]
  readonly first: number
  readonly offer: Offer
  /** In milliseconds. */
  readonly timeout: number
  readonly #addresses: ReadonlyMap<number, Address>
  readonly #used = new Map<Api, Set<number>>()

  constructor(addresses: ReadonlyMap<number, Address>, connection: Connection, reach: Reach) {
    this.#addresses = addresses
    this.ids = [...addresses.keys()]
    this.first = this.ids[0] ?? 0
    this.timeout = reach.timeout
    const versions = (Object.keys(apis) as Api[]).flatMap((api) => {
      const last = connection.versionOf(api)
      if (last === undefined) return []
      let first = last
      while (connection.versionOf(api, first - 1) !== undefined) first -= 1
      return [[api, [first, last] as const] as const]
    })
    const levels = ["transaction.version", "group.version"].map((name) => [name, connection.levelOf(name)] as const)
    this.offer = { brokers: addresses.size, versions: Object.fromEntries(versions), levels: Object.fromEntries(levels) }
  }

  isGivenUp(): boolean {
    return false
  }

  async connect(broker: number): Promise<Connection> {
    const address = this.#addresses.get(broker)
    if (address === undefined) throw new NoAnswer(`the answer names broker ${broker}, which the cluster does not have`)
    const connection = await Connection.open(address).catch(() => undefined)
    if (connection === undefined) throw new NoAnswer(`no connection to ${addressText(address)}`)
    return connection
  }

  noteUse(api: Api, version: number): void {
    this.#used.set(api, (this.#used.get(api) ?? new Set<number>()).add(version))
  }

  versions(): readonly VersionUse[] {
    return [...this.#used].map(([api, used]) => ({
      api,
      offered: this.offer.versions[api] ?? [0, 0],
      used: [...used].sort((a, b) => a - b),
    }))
  }
}
