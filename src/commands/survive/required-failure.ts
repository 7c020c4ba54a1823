import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion, joinTruncated } from "../../support/nearest.ts"
import {
  both,
  brokersWithoutClients,
  disksFail,
  type Failure,
  hastyRestart,
  type RackFault,
  rollingRestart,
  someFail,
  someRacks,
  theseFail,
  thisRack,
} from "./failures.ts"
import { brokersOf, isEnsemble, kindNames, type Layout, mainKindOf, racksOf, type Server, votersOf } from "./layout.ts"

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
export class NotInCluster extends QuorateError {}

/** What fails in a requirement such as `any broker`, `2 brokers`, `broker 3`, `rack a` or `a broker and a ZooKeeper server`. */
export function failureIn(layout: Layout, requires: string): Failure {
  const lacking = (says: string): Error => new NotInCluster("USAGE", `--require ${requires}: ${says}`)
  // In "brokers 1 and 2", the number belongs to the list.
  const parts = requires.trim().split(/\s+and\s+(?!\d+(?:\s*,|\s+and\s|$))/i)
  const failures = parts.map((part) => {
    const text = part.replaceAll(/\s+/g, " ")
    const failure = byName({ layout, lacking }, text) ?? byNumber({ layout, lacking }, text)
    if (failure !== undefined) return failure
    const says = `expected a failure, such as "any broker" or "broker 3"`
    throw new QuorateError("USAGE", `--require ${requires}: ${says}${formatSuggestion(amountIn(text).thing, things)}`)
  })
  return failures.reduce((before, after) => both(requires, before, after))
}

interface Asking {
  readonly layout: Layout
  readonly lacking: (says: string) => Error
}

const kinds: Readonly<Record<string, Server["kind"]>> = {
  broker: "broker",
  controller: "controller",
  zookeeper: "zookeeper",
  "zookeeper server": "zookeeper",
}

function serversOf({ layout, lacking }: Asking, kind: Server["kind"]): readonly Server[] {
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

function knownRacks({ layout, lacking }: Asking): ReadonlyMap<string, readonly Server[]> {
  const racks = racksOf(layout)
  if (racks.size > 0) return racks
  if (isEnsemble(layout))
    throw lacking("the input does not show where the servers run. Add --racks N, the number of racks or sites")
  throw lacking(
    "the input does not show the brokers' racks. Pass the output of kafka-broker-api-versions, or add --racks N, the number of racks or sites",
  )
}

/** `broker 3`, `brokers 1, 2 and 4`, `rack eu-1a cut off`. */
function byName(asking: Asking, text: string): Failure | undefined {
  const [, written, ids] =
    /^(broker|controller|zookeeper(?: server)?)s?[ -]?(\d+(?:(?:, ?| and )\d+)*)$/i.exec(text) ?? []
  const kind = kinds[written?.toLowerCase() ?? ""]
  if (kind !== undefined && ids !== undefined) {
    const servers = serversOf(asking, kind)
    const serverOf = (id: string): Server => {
      const server = servers.find((one) => one.id === Number(id))
      if (server !== undefined) return server
      const valid = joinTruncated(servers.map((one) => String(one.id)))
      throw asking.lacking(`expected the id of a ${kindNames[kind]}, found ${id}; valid: ${valid}`)
    }
    return theseFail(ids.split(/\D+/).map(serverOf))
  }
  const [, rack, cutOff] = /^(?:rack|site|zone) (?!cut off$)(.+?)( cut off)?$/i.exec(text) ?? []
  if (rack === undefined) return undefined
  const racks = knownRacks(asking)
  const servers = racks.get(rack)
  if (servers !== undefined) return thisRack(cutOff === undefined ? "fail" : "cutOff", rack, servers)
  throw asking.lacking(`expected the name of a rack, found ${rack}${formatSuggestion(rack, racks.keys())}`)
}

const numbers = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]

function amountIn(text: string): { readonly count: number; readonly thing: string } {
  const [first = "", ...rest] = text.replace(/^(?:any|an?|each|every) /i, "").split(" ")
  const count = /^\d+$/.test(first) ? Number(first) : numbers.indexOf(first.toLowerCase())
  return count < 0 ? { count: 1, thing: [first, ...rest].join(" ") } : { count, thing: rest.join(" ") }
}

/** `any broker`, `2 disks`, `a site cut off`. */
function byNumber(asking: Asking, text: string): Failure | undefined {
  const { count, thing: written } = amountIn(text)
  const thing = written.toLowerCase().replace(/s(?= cut off|$)/, "")
  const upTo = (most: number): number => {
    if (count >= 1 && count <= most) return count
    throw asking.lacking(`expected a number from 1 to ${most}, found ${count}`)
  }
  const some = (kind: Server["kind"]): number => upTo(serversOf(asking, kind).length)
  const racks = (does: RackFault): Failure => someRacks(does, upTo(knownRacks(asking).size))
  const kind = Object.hasOwn(kinds, thing) ? kinds[thing] : undefined
  if (kind !== undefined) return someFail(kind, some(kind))
  if (/^(rack|site|zone)$/.test(thing)) return racks("fail")
  if (/^(rack|site|zone) cut off$/.test(thing)) return racks("cutOff")
  if (/^broker cut off from clients?$/.test(thing)) return brokersWithoutClients(some("broker"))
  if (thing === "disk") return disksFail(some(mainKindOf(asking.layout)))
  if (thing === "rolling restart") return rollingRestart
  if (thing !== "rolling restart without waiting") return undefined
  if (isEnsemble(asking.layout))
    throw asking.lacking('an ensemble has no ISR to wait for. For restarts that overlap, require "2 ZooKeeper servers"')
  return hastyRestart
}
