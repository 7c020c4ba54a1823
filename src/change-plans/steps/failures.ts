// The unplanned failures that a check tries.

import { InvalidEvent } from "../../incidents/language/vocabulary.ts"
import { atPlace } from "../../incidents/read/position.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { type Server, serverOfVoter } from "../cluster.ts"
import type { ChangePlan } from "./expand.ts"
import { type Call, callOn } from "./operation.ts"
import { callToStart } from "./read-operations.ts"

/** Servers that crash at one moment, each with the event that starts it again. */
export type Outage = readonly { readonly server: Server; readonly repair: Call }[]

export interface Failure {
  /** Its type, as `unplanned.faults` names it. */
  readonly fault: string
  /** The number of its server, or the name of its rack. */
  readonly target: string
  readonly outage: Outage
}

export const nameFailure = ({ fault, target }: Pick<Failure, "fault" | "target">): string => `${fault} ${target}`

export function listFailures({ cluster, addedBrokers, addedVoters }: ChangePlan): readonly Failure[] {
  const { file, voterKind, racks } = cluster
  const crash = (server: Server): Outage[number] => ({ server, repair: callToStart(cluster, server) })
  const brokers = [...cluster.brokers, ...addedBrokers].map((id): Server => ({ kind: "broker", id }))
  const onBrokers = (fault: string, outageOf: typeof crash): readonly Failure[] =>
    brokers.map((server) => ({ fault, target: String(server.id), outage: [outageOf(server)] }))
  function read(text: string): readonly Failure[] {
    const [, word = "", rack] = /^(\S+)(?:\s+"?(.+?)"?)?$/.exec(text.trim()) ?? []
    const fault = word === "rack" ? "crash-rack" : word
    if (fault === "crash-rack") {
      if (racks.size === 0) throw new InvalidEvent("expected config.kafka.racks for the failure of a rack")
      if (rack !== undefined && !racks.has(rack))
        throw new InvalidEvent(`expected a rack, found ${rack}${formatSuggestion(rack, racks.keys())}`)
      const named = [...racks].filter(([name]) => (rack ?? name) === name)
      return named.map(([target, servers]) => ({ fault, target, outage: servers.map(crash) }))
    }
    // With ZooKeeper, any broker can be the controller.
    if (text === "crash" || (text === "crash-controller" && voterKind === "zookeeper")) return onBrokers("crash", crash)
    if (text === "lose-disk") return onBrokers(text, (server) => ({ server, repair: callOn("lose-disk", server) }))
    if (text === `crash-${voterKind}`)
      return [...cluster.voters, ...addedVoters].map((id) => ({
        fault,
        target: String(id),
        outage: [crash(serverOfVoter(cluster, id))],
      }))
    throw new InvalidEvent(
      `expected crash, lose-disk, crash-${voterKind}, crash-rack or crash-rack RACK, found ${text}`,
    )
  }
  const all = file.faults.flatMap((text, at) => atPlace(file.document, ["unplanned", "faults", at], () => read(text)))
  return [...new Map(all.map((one) => [nameFailure(one), one])).values()]
}
