import { asConnectionError, ConnectionError } from "../../wire/connection-error.ts"
import type { ZooKeeperConnection } from "../../wire/zookeeper/connection.ts"
import type { ZooKeeperWireOperation } from "../../wire/zookeeper/operations.ts"
import { requests, type ZooKeeperWireReply } from "../../wire/zookeeper/requests.ts"
import { closeSession, type EnsembleDialer } from "./dialer.ts"

/** No run makes more nodes below its root. A strange server can list children without end. */
const maxNodes = 20_000

/** A name that cannot lead out of its parent. */
const isPlain = (name: string): boolean => name !== ".." && !name.includes("/") && name.length < 100

/** The root nodes of a test. It creates and removes them in a session of its own. */
export class TestRootNodes {
  readonly #dialer: EnsembleDialer
  readonly #prefix: string
  readonly #left = new Set<string>()
  #count = 0
  #connection: Promise<ZooKeeperConnection | ConnectionError> | undefined

  constructor(dialer: EnsembleDialer, chroot: string) {
    this.#dialer = dialer
    this.#prefix = `${chroot}/${dialer.connectOptions.prefix}`
  }

  /** A path that nobody has used. */
  newName(): string {
    return `${this.#prefix}-${++this.#count}`
  }

  /** Marks a root that is about to be created, so that it is removed in the end. */
  claim(root: string): string {
    this.#left.add(root)
    return root
  }

  /** Throws `ConnectionError`. */
  async create(root: string): Promise<ZooKeeperWireReply> {
    const reply = await this.call({ f: "create", path: this.claim(root), value: "" })
    if (reply.error === "NoAuth") this.#left.delete(root)
    return reply
  }

  /** Throws `ConnectionError`. */
  async call(operation: ZooKeeperWireOperation): Promise<ZooKeeperWireReply> {
    const pending = this.#connection
    let connection = await pending
    if (connection === undefined || connection instanceof ConnectionError || !connection.isOpen) {
      // Several runs may find the connection broken at once. Only the first opens another.
      if (this.#connection === pending) this.#connection = this.#connect()
      connection = await (this.#connection as Promise<ZooKeeperConnection | ConnectionError>)
    }
    if (connection instanceof ConnectionError) throw connection
    return connection.send(requests.operation(operation))
  }

  /** Removes a root and all below it, as far as it can. */
  async remove(root: string): Promise<void> {
    if (!this.#left.has(root)) return
    const limit = { nodes: maxNodes, end: performance.now() + this.#dialer.connectOptions.timeout }
    if ((await this.#removeTree(root, limit).catch(asConnectionError)) === true) this.#left.delete(root)
  }

  /** Removes all roots, and returns those that are still there. */
  async close(): Promise<readonly string[]> {
    await Promise.all([...this.#left].map((root) => this.remove(root)))
    const connection = await this.#connection
    if (connection !== undefined && !(connection instanceof ConnectionError)) await closeSession(connection)
    return [...this.#left]
  }

  /** The first delete also brings the server up to date, so the list of children is complete. */
  async #removeTree(path: string, limit: { nodes: number; readonly end: number }): Promise<boolean> {
    const deletes = async (): Promise<boolean> =>
      ["NoNode", undefined].includes((await this.call({ f: "delete", path })).error)
    if (await deletes()) return true
    const { children = [] } = await this.call({ f: "children", path })
    limit.nodes -= children.length
    if (limit.nodes < 0 || performance.now() > limit.end) return false
    await Promise.allSettled(children.filter(isPlain).map((name) => this.#removeTree(`${path}/${name}`, limit)))
    return deletes()
  }

  /** Takes the first server that answers. */
  async #connect(server = 0): Promise<ZooKeeperConnection | ConnectionError> {
    const connected = await this.#dialer.newSession(server).catch(asConnectionError)
    if (!(connected instanceof ConnectionError)) return connected.connection
    return server + 1 < this.#dialer.addresses.length ? this.#connect(server + 1) : connected
  }
}
