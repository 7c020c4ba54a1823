import type { Configured, Setting } from "../files/setting.ts"
import { type HasSettings, itemsOf, settingOf } from "./values.ts"

/** Where a process looks for another one. */
export interface Address {
  readonly host: string
  readonly port: string
  /** The id of a voter, as in `1@host:9093`. */
  readonly id?: number
}

const loopback = /^(localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[::1?\]|)$/

export function addressIn(text: string): Address {
  const [, id, written = "", port = ""] = /^(?:(\d+)@)?(?:\w+:\/\/)?(\[[^\]]*\]|[^:]*):?(\d*)/.exec(text.trim()) ?? []
  const host = written.toLowerCase()
  return { host: loopback.test(host) ? "localhost" : host, port, ...(id !== undefined && { id: Number(id) }) }
}

const addressesIn = (list = ""): readonly Address[] => itemsOf(list.replaceAll(/["']/g, "")).map(addressIn)

/** The servers in `zookeeper.connect`, and the path under which the cluster keeps its nodes. */
export function zooKeeperOf(process: HasSettings): { readonly addresses: readonly Address[]; readonly path: string } {
  const value = settingOf(process, "zookeeper.connect")?.value.trim() ?? ""
  const at = value.search(/(?<![:/])\//)
  const path = at < 0 ? "" : value.slice(at).replace(/\/$/, "")
  return { addresses: addressesIn(at < 0 ? value : value.slice(0, at)), path }
}

/** The voters of a static KRaft quorum. */
export const votersIn = (process: HasSettings): readonly Address[] =>
  addressesIn(settingOf(process, "controller.quorum.voters")?.value)

/** Where a process finds the KRaft quorum, static or dynamic. */
export const controllersOf = (process: HasSettings): readonly Address[] => [
  ...votersIn(process),
  ...addressesIn(settingOf(process, "controller.quorum.bootstrap.servers")?.value),
]

/** The lines `server.N` of a ZooKeeper server. */
export const serverLines = ({ settings }: HasSettings): readonly Setting[] =>
  settings.filter(({ name }) => /^server\.\d+$/.test(name))

/** The servers that a ZooKeeper server lists as its ensemble. */
export const peersOf = (server: HasSettings): readonly Address[] =>
  serverLines(server).map(({ value }) => addressIn(value))

/** Whether an address stays within the container that uses it. */
export const isOwn = ({ hosts }: Configured, { host }: Address): boolean =>
  host === "localhost" && hosts !== undefined && !hosts.includes("localhost")

/** The ports of a ZooKeeper server: that for clients, and that in its own line of the list, which may end with the former. */
function portsOf(server: Configured): readonly string[] {
  const line = settingOf(server, `server.${settingOf(server, "myid")?.value}`)?.value ?? ""
  const ofClients = /;(?:[^;]*:)?(\d+)$/.exec(line.slice(-300))?.[1] ?? settingOf(server, "clientPort")?.value ?? "2181"
  return [ofClients, addressIn(line).port]
}

/**
 * Finds the processes that an address leads to. An exact name wins. Otherwise the first label that names any process counts, as in
 * `zk-0.zk-headless.svc`. At `localhost`, the port shows which ZooKeeper server is meant.
 */
export function resolverFor(processes: readonly Configured[]): (address: Address) => readonly Configured[] {
  const byHost = new Map<string, Configured[]>()
  for (const process of processes)
    for (const host of new Set(process.hosts?.map((one) => one.toLowerCase())))
      byHost.set(host, [...(byHost.get(host) ?? []), process])
  const local = byHost.get("localhost")?.filter(({ kind }) => kind === "zookeeper") ?? []
  return ({ host, port }) => {
    if (host === "localhost") return local.filter((server) => portsOf(server).includes(port || "2181"))
    const names = /^[\d.]+$/.test(host) ? [host] : [host, ...host.split(".").slice(0, 2)]
    return names.map((name) => byHost.get(name)).find(Boolean) ?? []
  }
}
