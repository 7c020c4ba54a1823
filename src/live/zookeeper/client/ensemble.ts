import { asTrouble, Trouble } from "../../../wire/trouble.ts"
import type { VersionUse } from "../../report.ts"
import type { Reach } from "../../server.ts"
import { type Address, type Client, type Server, Stopped } from "../../server.ts"
import type { Assignment, Workload } from "../../together/workload.ts"
import { ZooKeeperWorkload } from "../../together/zookeeper/index.ts"
import type { Offer } from "../model/state.ts"
import { firstContact } from "./contact.ts"
import { Dialer } from "./dialer.ts"
import { Roots } from "./roots.ts"
import { RunClient } from "./run-client.ts"

/** A run has up to four connections, and by default ZooKeeper takes 60 from one host (`maxClientCnxns`). */
const mostRuns = 12

export async function connectToZooKeeper(
  addresses: readonly Address[],
  reach: Reach,
  chroot: string,
): Promise<Server<Offer>> {
  const dialer = new Dialer(addresses, reach)
  const roots = new Roots(dialer, chroot)
  return new Ensemble(dialer, roots, await firstContact(dialer, roots, chroot))
}

/** The servers of a URL. */
class Ensemble implements Server<Offer> {
  readonly #dialer: Dialer
  readonly #roots: Roots
  readonly offer: Offer
  readonly #used = new Set<string>()
  /** The runs that wait for their turn. */
  readonly #waiting: (() => void)[] = []
  #runs = 0

  constructor(dialer: Dialer, roots: Roots, offer: Offer) {
    this.#dialer = dialer
    this.#roots = roots
    this.offer = offer
  }

  get about(): string {
    return this.offer.servers === 1 ? "1 server" : `${this.offer.servers} servers`
  }

  newClient(isOver: () => boolean): Client {
    const client = new RunClient(this.#dialer, this.#roots, this.offer)
    const turn = new Promise<void>((resolve) => (++this.#runs > mostRuns ? this.#waiting.push(resolve) : resolve()))
    return {
      send: async (f, request, age) => {
        await turn
        if (isOver()) throw new Stopped()
        const sent = await client.send(f, request, age)
        if (sent.via !== undefined) this.#used.add(sent.via)
        return sent
      },
      close: async () => {
        await turn
        await client.close()
        this.#runs -= 1
        this.#waiting.shift()?.()
      },
    }
  }

  together(assignment: Assignment): Workload {
    const { addresses, reach } = this.#dialer
    const root = this.#roots.claim(this.#roots.newName())
    const { create2, getChildren2 } = this.offer
    return new ZooKeeperWorkload(
      { addresses, tls: reach.access.tls, forms: { create2, getChildren2 }, root },
      assignment,
    )
  }

  async isAlive(): Promise<boolean> {
    return !((await this.#roots.call({ f: "exists", path: "/" }).catch(asTrouble)) instanceof Trouble)
  }

  /** Two requests have a second version, which has a 2 in its name. */
  versions(): readonly VersionUse[] {
    return (["create", "getChildren"] as const).map((api) => ({
      api,
      offered: [1, this.offer[`${api}2`] ? 2 : 1],
      used: [api, `${api}2`].flatMap((opcode, at) => (this.#used.has(opcode) ? [at + 1] : [])),
    }))
  }

  close(): Promise<readonly string[]> {
    return this.#roots.close()
  }
}
