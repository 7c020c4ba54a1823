// Parses the text of `--require` into a failure, and checks that the cluster has the servers or racks that it names.

import {
  brokersOf,
  type ClusterLayout,
  isEnsemble,
  kindNames,
  type LayoutServer,
  mainKindOf,
  racksOf,
  votersOf,
} from "../../deployment/layout.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion, joinTruncated } from "../../support/nearest.ts"
import {
  brokersWithoutClients,
  type ClusterFailure,
  combineFailures,
  failAny,
  failAnyRacks,
  failDisks,
  failRack,
  failServers,
  type RackFault,
  restartWithoutWaiting,
  rollingRestart,
} from "./failures.ts"

const things = [
  "broker",
  "rack",
  "site",
  "ZooKeeper server",
  "controller",
  "site cut off",
  "broker cut off from clients",
  "disk",
  "rolling restart",
]

/** A requirement that is written correctly, and names something that this cluster does not have. */
export class NotInClusterError extends QuorateError {}

/**
 * What fails in a requirement such as `any broker`, `2 brokers`, `broker 3`, `rack a` or
 * `a broker and a ZooKeeper server`.
 */
export function parseFailure(layout: ClusterLayout, requires: string): ClusterFailure {
  const lacking = (message: string): Error => new NotInClusterError("USAGE", `--require ${requires}: ${message}`)
  // In "brokers 1 and 2", the number belongs to the list.
  const parts = requires.trim().split(/\s+and\s+(?!\d+(?:\s*,|\s+and\s|$))/i)
  const failures = parts.map((part) => {
    const text = part.replaceAll(/\s+/g, " ")
    const failure = parseNamedFailure({ layout, lacking }, text) ?? parseCountedFailure({ layout, lacking }, text)
    if (failure !== undefined) return failure
    const message = `expected a failure, such as "any broker" or "broker 3"`
    throw new QuorateError(
      "USAGE",
      `--require ${requires}: ${message}${formatSuggestion(parseAmount(text).thing, things)}`,
    )
  })
  return failures.reduce((before, after) => combineFailures(requires, before, after))
}

interface ParseContext {
  readonly layout: ClusterLayout
  readonly lacking: (message: string) => Error
}

const kinds: Readonly<Record<string, LayoutServer["kind"]>> = {
  broker: "broker",
  controller: "controller",
  zookeeper: "zookeeper",
  "zookeeper server": "zookeeper",
}

function serversOf({ layout, lacking }: ParseContext, kind: LayoutServer["kind"]): readonly LayoutServer[] {
  if (isEnsemble(layout)) {
    if (kind === "zookeeper") return layout.servers
    throw lacking(
      'the input has only ZooKeeper. Require "a ZooKeeper server", or add the files of Kafka or --brokers N',
    )
  }
  if (kind === "broker") return brokersOf(layout)
  if ((kind === "controller") === (layout.metadata.kind === "kraft")) return votersOf(layout)
  throw lacking(
    kind === "zookeeper"
      ? "the cluster has controllers, and no ZooKeeper server"
      : "the cluster has ZooKeeper servers, and no controllers; any broker can be its controller",
  )
}

function knownRacks({ layout, lacking }: ParseContext): ReadonlyMap<string, readonly LayoutServer[]> {
  const racks = racksOf(layout)
  if (racks.size > 0) return racks
  if (isEnsemble(layout))
    throw lacking("the input does not show where the servers run. Add --racks N, the number of racks or sites")
  throw lacking(
    "the input does not show the brokers' racks. Pass the output of kafka-broker-api-versions, or add --racks N, the number of racks or sites",
  )
}

/** `broker 3`, `brokers 1, 2 and 4`, `rack eu-1a cut off`. */
function parseNamedFailure(context: ParseContext, text: string): ClusterFailure | undefined {
  const [, written, ids] =
    /^(broker|controller|zookeeper(?: server)?)s?[ -]?(\d+(?:(?:, ?| and )\d+)*)$/i.exec(text) ?? []
  const kind = kinds[written?.toLowerCase() ?? ""]
  if (kind !== undefined && ids !== undefined) {
    const servers = serversOf(context, kind)
    const serverOf = (id: string): LayoutServer => {
      const server = servers.find((one) => one.id === Number(id))
      if (server !== undefined) return server
      const valid = joinTruncated(servers.map((one) => String(one.id)))
      throw context.lacking(`expected the id of a ${kindNames[kind]}, found ${id}; valid: ${valid}`)
    }
    return failServers(ids.split(/\D+/).map(serverOf))
  }
  const [, rack, cutOff] = /^(?:rack|site|zone) (?!cut off$)(.+?)( cut off)?$/i.exec(text) ?? []
  if (rack === undefined) return undefined
  const racks = knownRacks(context)
  const servers = racks.get(rack)
  if (servers !== undefined) return failRack(cutOff === undefined ? "fail" : "cutOff", rack, servers)
  throw context.lacking(`expected the name of a rack, found ${rack}${formatSuggestion(rack, racks.keys())}`)
}

const numbers = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]

function parseAmount(text: string): { readonly count: number; readonly thing: string } {
  const [first = "", ...rest] = text.replace(/^(?:any|an?|each|every) /i, "").split(" ")
  const count = /^\d+$/.test(first) ? Number(first) : numbers.indexOf(first.toLowerCase())
  return count < 0 ? { count: 1, thing: [first, ...rest].join(" ") } : { count, thing: rest.join(" ") }
}

/** `any broker`, `2 disks`, `a site cut off`. */
function parseCountedFailure(context: ParseContext, text: string): ClusterFailure | undefined {
  const { count, thing: written } = parseAmount(text)
  const thing = written.toLowerCase().replace(/s(?= cut off|$)/, "")
  const upTo = (most: number): number => {
    if (count >= 1 && count <= most) return count
    throw context.lacking(`expected a number from 1 to ${most}, found ${count}`)
  }
  const some = (kind: LayoutServer["kind"]): number => upTo(serversOf(context, kind).length)
  const racks = (does: RackFault): ClusterFailure => failAnyRacks(does, upTo(knownRacks(context).size))
  const kind = Object.hasOwn(kinds, thing) ? kinds[thing] : undefined
  if (kind !== undefined) return failAny(kind, some(kind))
  if (/^(rack|site|zone)$/.test(thing)) return racks("fail")
  if (/^(rack|site|zone) cut off$/.test(thing)) return racks("cutOff")
  if (/^broker cut off from clients?$/.test(thing)) return brokersWithoutClients(some("broker"))
  if (thing === "disk") return failDisks(some(mainKindOf(context.layout)))
  if (thing === "rolling restart") return rollingRestart
  if (thing !== "rolling restart without waiting") return undefined
  if (isEnsemble(context.layout))
    throw context.lacking(
      'an ensemble has no ISR to wait for. For restarts that overlap, require "2 ZooKeeper servers"',
    )
  return restartWithoutWaiting
}
