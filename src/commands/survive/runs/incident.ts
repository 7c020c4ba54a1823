// Writes a run as an incident, so that `replay` shows it step by step, and `replay --real` runs it on real servers.

import { type ClusterLayout, type LayoutServer, votersOf } from "../../../deployment/layout.ts"
import { systemOf } from "../../../formats/spec/kafka-mode.ts"
import { groupBy } from "../../../support/collections.ts"
import type { OutageEvent, PartitionRun } from "./run.ts"
import type { IncidentFile } from "./timeline-event.ts"

type Run = Pick<PartitionRun, "layout" | "replicas" | "placement" | "events" | "down">

/** The incident has the brokers with a replica, and the other ones that vote or fail. */
export function toIncident({ layout, replicas, placement, events, down }: Run): IncidentFile {
  const { metadata, profiles } = layout
  const named = [...replicas, ...votersOf(layout), ...events.flatMap(({ servers }) => servers)]
  const brokers = [...new Set(named)].filter(({ kind }) => kind === "broker")
  const numberOf = (server: LayoutServer): number => brokers.indexOf(server) + 1
  const seatOf = ({ seat = 0 }: LayoutServer): number => seat
  const hasRacks = events.some(({ does }) => does === "cutOff")
  const racksOf = (servers: readonly LayoutServer[], idOf: (server: LayoutServer) => number) =>
    hasRacks && { racks: listRacks(layout, servers, idOf) }
  const combined = brokers.filter(({ seat }) => seat !== undefined)
  const { kind, ...ofQuorum } = metadata
  const quorum =
    metadata.kind === "zookeeper"
      ? ofQuorum
      : {
          controllers: metadata.controllers,
          staticQuorum: metadata.isStatic === true,
          ...(combined.length > 0 && {
            combined: Object.fromEntries(combined.map((one) => [seatOf(one), numberOf(one)])),
          }),
        }
  const kafka = {
    brokers: brokers.length,
    ...(profiles?.kafka && { profile: profiles.kafka }),
    acks: ["all", "1"],
    "unclean.leader.election.enable": placement.uncleanElection,
    topics: { orders: { replicas: [replicas.map(numberOf)], minInsyncReplicas: placement.minInsyncReplicas } },
    ...racksOf(brokers, numberOf),
  }
  const stop = (server: LayoutServer): string =>
    server.kind === "broker" ? `crash ${numberOf(server)}` : `crash-${server.kind} ${server.seat}`
  const start = (server: LayoutServer, losesDisk = false): string => {
    const isEmpty = losesDisk || server.isEphemeral
    if (server.kind === "broker") return `${isEmpty ? "lose-disk" : "restart"} ${numberOf(server)}`
    return `${isEmpty ? `lose-${server.kind}-disk` : `restart-${server.kind}`} ${server.seat}`
  }
  const onBrokers = (word: string, servers: readonly LayoutServer[]): readonly string[] =>
    servers.filter((one) => replicas.includes(one)).map((one) => `${word} ${numberOf(one)}`)
  // The brokers whose replication is held back by the event `hold`, until `release` or `heal`.
  const held = new Set<LayoutServer>()
  function translate({ does, servers, losesDisk }: OutageEvent): readonly string[] {
    switch (does) {
      case "fail":
        return servers.map(stop)
      case "shutDown":
        return servers.map((one) => (one.kind === "broker" ? `stop ${numberOf(one)}` : stop(one)))
      case "comeBack":
        return [
          ...onBrokers(
            "release",
            servers.filter((one) => held.delete(one)),
          ),
          ...servers.map((one) => start(one, losesDisk)),
        ]
      case "comeBackLate":
        for (const one of servers) held.add(one)
        return [...onBrokers("hold", servers), ...servers.map((one) => start(one))]
      case "loseClients":
        return servers.map((one) => `partition-network ${numberOf(one)} clients`)
      case "cutOff":
        return servers.slice(0, 1).map((one) => `isolate-rack ${nameRack(layout, one.rack)}`)
      case "losePower":
        return [
          ...servers.map(stop),
          ...servers.map((one) => (one.isEphemeral ? start(one) : `lose-tail ${numberOf(one)}`)),
        ]
      default:
        return [does === "write" ? "write acks=all" : "write acks=1"]
    }
  }
  // A broker has no link to the ZooKeeper servers that it has no address of.
  const items = replicas.flatMap((one) =>
    (one.unknownSeats ?? []).map((seat) => [`block ${numberOf(one)} zk${seat}`, `block zk${seat} ${numberOf(one)}`]),
  )
  for (const [index, event] of events.entries()) {
    // After `writeEarly`, the next event must come before a follower has fetched that record. So both go into one list,
    // within which the cluster does not settle.
    if (events[index - 1]?.does === "writeEarly") items.at(-1)?.push(...translate(event))
    else items.push([...translate(event)])
  }
  return {
    model: systemOf(kind),
    config: { kafka, [kind]: { ...quorum, ...racksOf(votersOf(layout), seatOf) } },
    events: toItems(items),
    recovery: toItems([held.size > 0 || hasRacks ? ["heal"] : [], down.map((one) => start(one))]),
    ids: brokers.map(({ id }) => id),
  }
}

/** Events that happen together are one list. */
export const toItems = (lists: readonly (readonly string[])[]): IncidentFile["events"] =>
  lists.flatMap((list): IncidentFile["events"] => (list.length > 1 ? [list] : list))

/** The racks are numbered, because an event takes only one word. */
export const nameRack = ({ servers }: ClusterLayout, rack: string | undefined): string =>
  `rack${[...new Set(servers.map((one) => one.rack))].indexOf(rack) + 1}`

export const listRacks = (
  layout: ClusterLayout,
  servers: readonly LayoutServer[],
  idOf: (server: LayoutServer) => number,
): Readonly<Record<string, readonly number[]>> =>
  Object.fromEntries(
    [...groupBy(servers, ({ rack }) => nameRack(layout, rack))].map(([rack, same]) => [rack, same.map(idOf)]),
  )
