import { formatList } from "../../../../src/support/text.ts"
import type { Address, TlsSettings } from "../../../wire/dial.ts"
import type { RecordedOutcome } from "../../../wire/recorder/history.ts"
import {
  ZooKeeperClient,
  type ZooKeeperClientOptions,
  type ZooKeeperEndpoint,
} from "../../../wire/recorder/zookeeper.ts"
import { formatAddress } from "../../../wire/url.ts"
import { fetchServerMode } from "../../../wire/zookeeper/mode.ts"
import type { OpcodeVariants } from "../../../wire/zookeeper/operations.ts"
import type { PhaseDeadline } from "../../concurrent/deadline.ts"
import { pick } from "../../concurrent/random.ts"
import type { ConcurrentWorkload, WorkloadContext } from "../../concurrent/workload.ts"
import type { LeaderAddress } from "../../options.ts"
import { work } from "./work.ts"

/** Where the clients may work. */
export interface ZooKeeperWorkloadTarget {
  readonly addresses: readonly Address[]
  readonly tls?: TlsSettings | undefined
  readonly forms: OpcodeVariants
  /** A node that does not exist yet. Its parent does. */
  readonly root: string
}

const oneServer =
  "The URL names one server. ZooKeeper writes each change to the disk before it acknowledges it, so even one server must lose " +
  "nothing, unless it runs with forceSync=no and its machine loses power."

/**
 * The fields of responses, each with the rules of the first phase about it. If one of these rules was violated, the
 * field is left out of the history, because the checker would stop at that known difference and check nothing else.
 */
const rulesAbout = {
  zxid: ["answers-carry-the-newest-zxid", "multi-has-one-zxid", "zxids-rise"],
  czxid: ["czxid-names-the-create", "multi-has-one-zxid"],
  mzxid: ["mzxid-names-the-last-set", "multi-has-one-zxid"],
  pzxid: ["pzxid-names-the-last-child-change", "multi-has-one-zxid"],
  cversion: ["cversion-counts-child-changes"],
  numChildren: ["num-children-counts-children"],
}

/** Four sessions that work on the same few nodes. */
export class ZooKeeperWorkload implements ConcurrentWorkload {
  readonly #servers: readonly ZooKeeperEndpoint[]
  readonly #root: string
  readonly #assignment: WorkloadContext
  readonly #clientOptions: ZooKeeperClientOptions
  readonly #clients: ZooKeeperClient[] = []

  constructor({ addresses, tls, forms, root }: ZooKeeperWorkloadTarget, assignment: WorkloadContext) {
    this.#servers = addresses.map((address) => ({ address, tls }))
    this.#root = root
    this.#assignment = assignment
    const hidden = Object.entries(rulesAbout).flatMap(([field, rules]) =>
      rules.some(assignment.isViolated) ? field : [],
    )
    this.#clientOptions = {
      forms: { ...forms, create2: forms.create2 === true && assignment.mayUse("create2") },
      hidden,
    }
    if (hidden.length > 0)
      assignment.note(
        `The history of the concurrent clients has no ${formatList(hidden, "or")}, because of the divergences above.`,
      )
  }

  async prepare(deadline: PhaseDeadline): Promise<void> {
    const { hasFaults, note } = this.#assignment
    if (hasFaults && this.#servers.length === 1) note(oneServer)
    await this.#visit(pick(this.#servers, 0), deadline, async (client) => {
      const response = await client.run({ f: "create", path: this.#root, value: "root" })
      return response.error === "NodeExists" ? { type: "ok" } : response
    })
  }

  async work(isOver: () => boolean): Promise<void> {
    const { seed, mayUse } = this.#assignment
    const uses = {
      multi: mayUse("multi"),
      watches: mayUse("watches") && mayUse("resumed-watches"),
      ephemeral: mayUse("ephemeral"),
      sequential: mayUse("sequential"),
      sessions: mayUse("sessions"),
    }
    const common = { servers: this.#servers, root: this.#root, uses, isOver }
    await Promise.all(
      [1, 2, 3, 4].map((id) =>
        work(this.#client(id), { ...common, seed: seed * 10 + id, name: `${id}`, mayExpire: id === 1 }),
      ),
    )
  }

  async leader(): Promise<LeaderAddress | undefined> {
    const modes = await Promise.all(
      this.#servers.map(({ address, tls }) => fetchServerMode(address, { timeout: 2000, tls })),
    )
    return this.#servers.find((_, index) => modes[index] === "leader" || modes[index] === "standalone")?.address
  }

  async recover(deadline: PhaseDeadline): Promise<void> {
    for (const server of this.#servers)
      await this.#visit(server, deadline, (client) => client.run({ f: "sync", path: this.#root }))
  }

  /** A session whose server is gone is left to expire. */
  async settle(): Promise<void> {
    await Promise.all(
      this.#clients.map(async (client, index) => {
        if (client.hasSession && !client.isConnected) await client.connect(pick(this.#servers, index))
        await client.close()
      }),
    )
  }

  async readToEnd(deadline: PhaseDeadline): Promise<void> {
    const read = async (client: ZooKeeperClient): Promise<RecordedOutcome<unknown>> => {
      const synced = await client.run({ f: "sync", path: this.#root })
      return synced.type === "ok" ? readTree(client, this.#root) : synced
    }
    // One after the other, because a session that begins or ends is a write, and a final read must miss none.
    for (const server of this.#servers) await this.#visit(server, deadline, read)
  }

  close(): void {
    for (const client of this.#clients) client.end()
  }

  #client(process: string | number): ZooKeeperClient {
    const client = new ZooKeeperClient(this.#assignment.history, process, this.#clientOptions)
    this.#clients.push(client)
    return client
  }

  /** Does something in a new session at one server, until it succeeds. */
  async #visit(
    server: ZooKeeperEndpoint,
    deadline: PhaseDeadline,
    act: (client: ZooKeeperClient) => Promise<RecordedOutcome<unknown>>,
  ): Promise<void> {
    const client = this.#client(`visitor${this.#clients.length}`)
    await deadline.retry(formatAddress(server.address), async (): Promise<RecordedOutcome<unknown>> => {
      await client.connect(server)
      const outcome = client.isConnected ? await act(client) : ({ type: "fail", error: "no session" } as const)
      await client.close()
      return outcome
    })
  }
}

/**
 * Reads a node and all below it. The node may be gone: it was ephemeral, or the server has lost it. The checker knows
 * which.
 */
async function readTree(client: ZooKeeperClient, path: string): Promise<RecordedOutcome<unknown>> {
  const [data, listing] = await Promise.all([
    client.run({ f: "get", path, final: true }),
    client.run({ f: "children", path, final: true }),
  ])
  const failed = [data, listing].find(({ type, error }) => type !== "ok" && error !== "NoNode")
  if (failed !== undefined) return failed
  for (const name of listing.type === "ok" ? (listing.children as readonly string[]).toSorted() : []) {
    const below = await readTree(client, `${path}/${name}`)
    if (below.type !== "ok") return below
  }
  return { type: "ok" }
}
