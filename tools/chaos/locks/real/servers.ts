import { ensureJars } from "../../../real-servers/jars.ts"
import type { ServerRelease } from "../../../real-servers/releases.ts"
import { ServerLinks } from "../../../real-servers/server-links.ts"
import { ServerProcesses } from "../../../real-servers/server-processes.ts"
import { startEnsembleRelays } from "../../../real-servers/zookeeper-relays.ts"
import {
  addressOf,
  type RealZooKeeperServer,
  startZooKeeper,
  zookeeperName,
} from "../../../real-servers/zookeeper-server.ts"
import type { Undo } from "../../../serve/index.ts"
import type { Address } from "../../../wire/dial.ts"
import type { RelayConnection } from "../../../wire/relay.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import type { RealServers } from "../../types.ts"
import { systemProperties } from "./settings.ts"

/* Starts, kills and partitions the processes of a real ZooKeeper ensemble. */

class ProcessesWithProperties extends ServerProcesses {
  readonly #options: readonly string[]

  constructor(settings: RealServers["settings"]) {
    super()
    this.#options = systemProperties.filter((name) => name in settings).map((name) => `-D${name}=${settings[name]}`)
  }

  override start(name: string, args: readonly string[]): void {
    super.start(name, [...this.#options, ...args])
  }
}

class ClosableLinks extends ServerLinks {
  readonly #connections: RelayConnection[] = []

  override add(connection: RelayConnection, route: Parameters<ServerLinks["add"]>[1]): void {
    this.#connections.push(connection)
    super.add(connection, route)
  }

  closeAll(): void {
    for (const connection of this.#connections.splice(0)) connection.close()
  }
}

/** The server processes of one run. */
export interface RunServers {
  readonly addresses: readonly Address[]
  readonly dataFolders: readonly string[]
  /** Whether a crash or an isolation has yet to be undone. */
  hasFault(): boolean
  /** Describes a server that has exited without a fault. */
  findFailure(): string | undefined
  crash(id: number): Undo
  isolate(id: number): Undo
  breakLinks(): Undo
}

/** Starts the servers, without waiting until they serve. They end with the run. */
export async function launchServers(
  { release, count, settings }: RealServers,
  { defer, clock, fail }: ChaosRunContext,
): Promise<RunServers> {
  const { classpath } = await ensureJars(release as ServerRelease)
  const processes = new ProcessesWithProperties(settings)
  defer(() => {
    clock.stop()
    return processes.close()
  })
  const servers: RealZooKeeperServer[] = []
  for (let id = 1; id <= count; id += 1) {
    const [clientPort = 0, peerPort = 0, electionPort = 0] = await processes.ports(3)
    servers.push({ id, clientPort, peerPort, electionPort, settings })
  }
  const links = new ClosableLinks()
  // For each server, the ensemble with the relay ports that this server must dial.
  const views = await startEnsembleRelays(servers, processes, links)
  const faulty = new Set<number>()
  function start(id: number): void {
    startZooKeeper(processes, classpath, servers[id - 1] as RealZooKeeperServer, views.get(id))
    faulty.delete(id)
  }
  function isolate(...ids: readonly number[]): Undo {
    for (const id of ids) {
      faulty.add(id)
      for (const other of servers) links.cut(id, other.id)
    }
    return () => {
      links.healAll()
      for (const id of ids) faulty.delete(id)
    }
  }
  for (const { id } of servers) start(id)
  return {
    addresses: servers.map(addressOf),
    dataFolders: servers.map((one) => processes.home(zookeeperName(one))),
    hasFault: () => faulty.size > 0,
    findFailure() {
      const ended = servers.find((one) => !faulty.has(one.id) && processes.hasEnded(zookeeperName(one)))
      return ended && `server ${ended.id} has exited: ${processes.lastLines(zookeeperName(ended)).trim()}`
    },
    crash(id) {
      faulty.add(id)
      const killed = processes.kill(zookeeperName({ id }))
      // The clock starts nothing after the end of the run.
      return () => killed.then(() => clock.after(0, () => start(id)), fail)
    },
    isolate,
    breakLinks() {
      links.closeAll()
      return isolate(...servers.map(({ id }) => id))
    },
  }
}
