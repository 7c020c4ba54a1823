// Writes a timeline of an ensemble as an incident.

import { type ClusterLayout, type LayoutServer, votersOf } from "../../../deployment/layout.ts"
import { listRacks, nameRack, toItems } from "../runs/incident.ts"
import type { OutageEvent } from "../runs/run.ts"
import type { IncidentFile } from "../runs/timeline-event.ts"

export function toEnsembleIncident(layout: ClusterLayout, outageEvents: readonly OutageEvent[]): IncidentFile {
  const voters = votersOf(layout)
  // What remains is how the servers vote, such as their groups and weights. `servers: 0` only lets the type of a KRaft
  // quorum, which cannot occur here, have that key.
  const { kind: _, servers: __, ...votes } = { servers: 0, ...layout.metadata }
  const down = new Set<LayoutServer>()
  const start = ({ seat, isEphemeral }: LayoutServer, losesDisk = isEphemeral): string =>
    `${losesDisk ? "lose-disk" : "restart"} ${seat}`
  function translate({ does, servers: all, losesDisk }: OutageEvent): readonly string[] {
    const servers = all.filter((one) => voters.includes(one))
    if (does === "cutOff") return servers.slice(0, 1).map(({ rack }) => `isolate-rack ${nameRack(layout, rack)}`)
    if (does === "comeBack")
      return servers.filter((one) => !one.cannotRejoin && down.delete(one)).map((one) => start(one, losesDisk))
    for (const one of servers) down.add(one)
    return servers.map(({ seat }) => `crash ${seat}`)
  }
  // An event calls a server by its seat. `toItems` makes one list of the events that happen together.
  const before = voters.flatMap(({ isDown, seat }) => (isDown ? `crash ${seat}` : []))
  const hasRacks = outageEvents.some(({ does }) => does === "cutOff")
  const profile = layout.profiles?.zookeeper
  return {
    model: "zookeeper",
    config: {
      servers: voters.length,
      zookeeper: {
        ...votes,
        ...(profile && { profile }),
        ...(hasRacks && { racks: listRacks(layout, voters, ({ seat = 0 }) => seat) }),
      },
    },
    events: toItems([before, ["write"], ...outageEvents.map(translate)]),
    recovery: toItems([["heal"], [...down].map((one) => start(one))]),
    ids: voters.map(({ id }) => id),
  }
}
