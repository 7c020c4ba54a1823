import { setTimeout as sleep } from "node:timers/promises"
import { sameData } from "../../../src/engine/data.ts"
import { invariant } from "../../../src/support/errors.ts"
import { startupPolling, waitFor } from "../../../tools/real-servers/waiting.ts"
import { ZooKeeperEnsemble } from "../../../tools/real-servers/zookeeper-ensemble.ts"
import {
  addressOf,
  modeOf,
  type RealZooKeeperServer,
  zookeeperName,
} from "../../../tools/real-servers/zookeeper-server.ts"
import { asConnectionError, ConnectionError } from "../../../tools/wire/connection-error.ts"
import { newSessionCredentials, ZooKeeperConnection } from "../../../tools/wire/zookeeper/connection.ts"
import type { ZooKeeperWireOperation } from "../../../tools/wire/zookeeper/operations.ts"
import { requests, type ZooKeeperWireReply } from "../../../tools/wire/zookeeper/requests.ts"
import {
  type EnsembleMove,
  type EnsembleRecording,
  type EnsembleRound,
  type EnsembleServerView,
  recordsAmong,
} from "./recording.ts"

type Serving = EnsembleRound["serving"]

/** Milliseconds between two readings, and how many readings an ensemble gets to come to rest. */
const rest = { pause: 250, readings: 120 }

/** Plays moves on real ZooKeeper servers. One session moves between them, so reading adds no transaction. */
export class RealEnsemble {
  readonly #ensemble: ZooKeeperEnsemble
  readonly #cut = new Set<number>()
  #handshake = newSessionCredentials(60_000)

  private constructor(ensemble: ZooKeeperEnsemble) {
    this.#ensemble = ensemble
  }

  static async start({ servers, release, hasRelays }: EnsembleRecording["cluster"]): Promise<RealEnsemble> {
    return new RealEnsemble(await ZooKeeperEnsemble.stopped(servers, release, {}, { hasRelays: hasRelays === true }))
  }

  async perform({ server, write }: EnsembleMove): Promise<EnsembleRound> {
    if (write !== undefined) {
      const cut = () => server && this.#setCut(server.id, true)
      const reply = await this.#call(
        this.#server(write.at),
        { f: "create", path: `/${write.record}`, value: null },
        cut,
      )
      // The cut also happens if the server has refused the client.
      cut()
      return {
        ...(server && { server }),
        write,
        answer: reply === undefined ? "NotServing" : (reply.error ?? "Ok"),
        serving: await this.#atRest(),
      }
    }
    invariant(server, "a move is a write or an event of a server")
    if (server.is === "start") await this.#start(this.#server(server.id))
    else if (server.is === "kill") await this.#ensemble.processes.kill(zookeeperName(this.#server(server.id)))
    else this.#setCut(server.id, server.is === "cut")
    return { server, serving: await this.#atRest() }
  }

  close(): Promise<void> {
    return this.#ensemble.close()
  }

  #server(id: number): RealZooKeeperServer {
    const server = this.#ensemble.servers[id - 1]
    invariant(server, `no server ${id}`)
    return server
  }

  #setCut(id: number, isCut: boolean): void {
    const { servers, links } = this.#ensemble
    if (isCut) this.#cut.add(id)
    else this.#cut.delete(id)
    for (const other of servers) {
      if (this.#cut.has(other.id) === isCut) links.heal(id, other.id)
      else links.cut(id, other.id)
    }
  }

  async #start(server: RealZooKeeperServer): Promise<void> {
    this.#ensemble.restart(zookeeperName(server))
    const connection = await waitFor(`server ${server.id} to listen`, () => open(server), startupPolling)
    connection.close()
  }

  /** Waits for two equal readings in which a majority has a leader, and a minority has none. If they never come, it takes the last. */
  async #atRest(): Promise<Serving> {
    const { servers, processes } = this.#ensemble
    const running = servers.filter((server) => processes.isRunning(zookeeperName(server)))
    const connected = running.map(({ id }) => id).filter((id) => !this.#cut.has(id))
    const isSettled = (serving: Serving): boolean => {
      const roles = Object.values(serving).map(({ role }) => role)
      if (2 * connected.length <= servers.length) return roles.length === 0
      return `${Object.keys(serving)}` === `${connected}` && roles.includes("leader")
    }
    let before = await this.#read(running)
    for (let left = rest.readings; left > 0; left -= 1) {
      await sleep(rest.pause)
      const now = await this.#read(running)
      if (isSettled(now) && sameData(now, before)) break
      before = now
    }
    return before
  }

  async #read(servers: readonly RealZooKeeperServer[]): Promise<Serving> {
    const serving: Record<number, EnsembleServerView> = {}
    for (const server of servers) {
      const role = await modeOf(server)
      if (role !== "leader" && role !== "follower") continue
      const reply = await this.#call(server, { f: "children", path: "/" })
      if (reply?.children === undefined) continue
      const zxid: EnsembleServerView["zxid"] = [Math.floor(reply.zxid / 2 ** 32), reply.zxid % 2 ** 32]
      serving[server.id] = { role, zxid, records: recordsAmong(reply.children) }
    }
    return serving
  }

  /** Undefined if the server does not serve. The client claims to have seen no zxid, so no server rejects it for that. */
  async #call(
    server: RealZooKeeperServer,
    operation: ZooKeeperWireOperation,
    onConnected?: () => void,
  ): Promise<ZooKeeperWireReply | undefined> {
    const connection = await open(server)
    if (connection === undefined) return undefined
    try {
      const granted = await connection.handshake(this.#handshake)
      if (granted === "expired") throw new Error(`Server ${server.id} says that the session has expired.`)
      this.#handshake = granted
      onConnected?.()
      return await connection.send(requests.operation(operation))
    } catch (error) {
      if (error instanceof ConnectionError) return undefined
      throw error
    } finally {
      connection.close()
    }
  }
}

async function open(server: RealZooKeeperServer): Promise<ZooKeeperConnection | undefined> {
  const connection = await ZooKeeperConnection.open(addressOf(server), { timeout: 10_000 }).catch(asConnectionError)
  return connection instanceof ConnectionError ? undefined : connection
}
