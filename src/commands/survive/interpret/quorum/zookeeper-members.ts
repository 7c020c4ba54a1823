import { compareVersions } from "../../../../formats/spec/versions.ts"
import { joinTruncated } from "../../../../support/nearest.ts"
import { truncateLine } from "../../../../support/text.ts"
import { type Configured, placeOf, type Setting } from "../../files/setting.ts"
import { addressIn, peersOf, serverLines } from "../addresses.ts"
import { numberIn, serverIds, settingOf } from "../values.ts"
import { certain, type Entry, isApart, isLoopback, type Member, type Mistake, suspected } from "./member.ts"

/** The servers of an ensemble, checked as `QuorumPeerConfig` and `QuorumPeer` do at startup. */
export function zooKeeperMembers(processes: readonly Configured[]): readonly Member[] {
  const isStandalone = processes.every((one) => serverLines(one).length < 2)
  return processes.flatMap((process) => {
    const entries = serverLines(process).map(entryOf)
    // A standalone server ignores its id and its address.
    if (isStandalone)
      return {
        process,
        id: entries[0]?.id ?? 1,
        entries: [],
        ports: [],
        mistake: withoutClients(process, undefined, processes),
      }
    return idsOf(process).map((id): Member => {
      const found = [
        inList(process),
        inFile(process),
        inId(process, id),
        withoutClients(process, id, processes),
        inOwnAddress(process, id, processes),
        onOneMachine(process, processes),
      ]
      const mistake = found.find((one) => one?.isCertain) ?? found.find(Boolean)
      return { process, id, entries, ports: entries.find((one) => one.id === id)?.ports ?? [], mistake }
    })
  })
}

/** A `myid` file in a volume wins over an image's default id. So that default counts only if it fits the server's address. */
function idsOf(process: Configured): readonly (number | undefined)[] {
  const myid = settingOf(process, "myid")
  if (myid?.suppliedBy === undefined) return serverIds(process)
  const { host } = addressIn(settingOf(process, `server.${myid.value}`)?.value ?? "")
  return host === "localhost" || process.network?.isAt(host, undefined) ? serverIds(process) : [undefined]
}

const entryOf = (line: Setting): Entry => ({
  id: numberIn(line),
  host: addressIn(line.value).host,
  ports: /^(?:\[[^\]]*\]|[^:]*):(\d+):(\d+)/.exec(line.value)?.slice(1) ?? [],
  ...placeOf(line),
})

const serverAddress = /^(\[[^\]]*\]|[^:]*):\d+:\d+(:(observer|participant))?:?$/i
const clientAddress = /^((\[[^\]]*\]:|[^:]*:)?\d+)?$/

function isWellFormed({ value }: Setting): boolean {
  const [own = "", ...ofClients] = value.trim().split(";")
  return own.split("|").every((one) => serverAddress.test(one)) && ofClients.every((one) => clientAddress.test(one))
}

function inList(process: Configured): Mistake | undefined {
  const { name, version } = process
  const all = serverLines(process)
  if (all.length < 2) return certain(process, `${name} lists no other server, so it runs standalone, with its own data`)
  const lines = all.filter(({ value }) => !value.includes("$"))
  const malformed = lines.find((line) => !isWellFormed(line))
  if (malformed !== undefined)
    return certain(
      malformed,
      `${name} does not start: expected host:port:port for ${malformed.name}, found ${truncateLine(malformed.value, 80)}`,
    )
  const tooNew = version && compareVersions(version.value, "3.5") < 0 && lines.find(({ value }) => value.includes(";"))
  if (tooNew) return certain(tooNew, `${name} does not start: a client port after ";" needs ZooKeeper 3.5`)
  const sockets = lines.map(entryOf).flatMap(({ host, ports }) => ports.map((port) => `${host}:${port}`))
  const shared = sockets.find((one, index) => sockets.indexOf(one) < index)
  const isOneAddress = new Set(sockets).size <= 2
  return shared === undefined
    ? undefined
    : (isOneAddress ? certain : suspected)(lines[0] ?? process, `the list of servers has ${shared} more than once`)
}

/** Whether the settings come from a whole `zoo.cfg`, and not from variables or a dynamic file alone. */
const hasFile = (process: Configured): boolean =>
  process.settings.some(({ name, suppliedBy, written }) => name === "dataDir" && (suppliedBy ?? written) === undefined)

function inFile(process: Configured): Mistake | undefined {
  const first = (prefix: string): Setting | undefined => process.settings.find(({ name }) => name.startsWith(prefix))
  const weight = first("group.") ? undefined : first("weight.")
  if (weight !== undefined)
    return suspected(
      weight,
      `${weight.name} needs each voter in a group. From 3.5 on, ZooKeeper does not start without that`,
    )
  const missing = hasFile(process) && ["initLimit", "syncLimit"].find((name) => !settingOf(process, name))
  return missing ? certain(process, `${process.name} does not start: ${missing} is not set`) : undefined
}

function inId(process: Configured, id: number | undefined): Mistake | undefined {
  const { name, network } = process
  if (id === undefined)
    return network && suspected(process, `the files do not show that ${name} gets an id of its own for each server`)
  const listed = serverLines(process).map(numberIn)
  if (listed.includes(id)) return undefined
  return certain(
    settingOf(process, "myid") ?? process,
    `${name} does not start: its id ${id} is not in its list of servers (${joinTruncated(listed.map(String), 8)})`,
  )
}

/** ZooKeeper has no default client port, and treats 0 as none. */
function lacksClientPort(process: Configured, id: number | undefined): boolean {
  const lines = serverLines(process).filter((line) => numberIn(line) === (id ?? numberIn(line)))
  if (lines.length === 0 || lines.some(({ value }) => /[;$]/.test(value)) || settingOf(process, "secureClientPort"))
    return false
  const port = settingOf(process, "clientPort")
  return port === undefined ? hasFile(process) : port.value === "0"
}

/** Such a server still votes, so the ensemble is certainly useless only if all are like that. */
function withoutClients(process: Configured, id: number | undefined, all: readonly Configured[]): Mistake | undefined {
  if (!lacksClientPort(process, id)) return undefined
  const isCertain = all.every((one) => lacksClientPort(one, serverIds(one)[0]))
  return {
    place: serverLines(process)[0] ?? process,
    says: `${process.name} has no client port. Add ";2181" to each server in the list, as the official image requires from 3.5.5 on`,
    isCertain,
  }
}

/** A server binds to the host in its own line (`QuorumCnxManager.Listener`). */
function inOwnAddress(process: Configured, id: number | undefined, all: readonly Configured[]): Mistake | undefined {
  const { name, network } = process
  const line = settingOf(process, `server.${id}`)
  if (!line || !isApart(process) || /^(true|yes)$/i.test(settingOf(process, "quorumListenOnAllIPs")?.value ?? ""))
    return undefined
  const { host } = addressIn(line.value)
  if (network?.proxies?.includes(host.split(".")[0] ?? host))
    return suspected(
      line,
      `${name} cannot listen at ${host}, the address of a Service. Make the Service headless, or set quorumListenOnAllIPs`,
    )
  const isWrong =
    host === "localhost"
      ? isLoopback(line.value) && all.some((other) => isApart(process, other))
      : !network?.isAt(host, id) && !network?.isAt(network.extraHosts?.get(host) ?? host, id)
  return isWrong
    ? suspected(
        line,
        `${name} must listen at ${host} as server ${id}, but the input does not give it that address on its network`,
      )
    : undefined
}

/** Servers on one machine need their own client ports and data folders. */
function onOneMachine(process: Configured, all: readonly Configured[]): Mistake | undefined {
  if (process.network !== undefined || new Set(peersOf(process).map(({ host }) => host)).size > 1) return undefined
  const shared = process.settings
    .filter(({ name, value }) => name === "clientPort" || (name === "dataDir" && value.startsWith("/")))
    .find(({ name, value }) => all.some((other) => other !== process && settingOf(other, name)?.value === value))
  return shared && suspected(shared, `several servers on one machine have ${shared.name}=${shared.value}`)
}
