// Finds the nodes and messages for a random event, by the roles that they have at that moment.

import { mixHash } from "../../../engine/index.ts"
import { groupBy } from "../../../support/collections.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import type { VoterChange } from "../../protocol/steps.ts"
import type { SentMessage } from "../simulate/moving-messages.ts"
import type { Simulation } from "../simulate/simulation.ts"

export type NodeRole =
  | "leader"
  /** A leader that still claims an old epoch. */
  | "staleLeader"
  | "formerLeader"
  | "candidate"
  /** A member of the majority that the reach `outsiders` names. */
  | "outsider"
  /** The node that took the last step. */
  | "active"
  /** The node of the last event, and one of its peers. */
  | "same"
  | "peer"
  /** The node with the highest id. */
  | "newest"
  /** A node that the run's focus has last dealt with. */
  | "involved"
  /** The node to which the most slow messages are under way. */
  | "awaiting"
  | "any"

/** Which peers the messages of an event reach. */
export type Reach =
  | "none"
  | "one"
  /** A bare majority of the node's voters. */
  | "majority"
  /** The bare majority whose last messages are oldest. It exposes what was committed too early. */
  | "outsiders"
  /** A bare majority of the voters after the event's change, as far from the former leader as possible. */
  | "newMajority"
  /** The peers of the last event. */
  | "same"
  | "allButLeader"
  | "all"

export type Picker = <T>(items: readonly T[]) => T

export function findNode(
  simulation: Simulation,
  role: NodeRole,
  pick: Picker,
  involved: readonly number[],
): number | undefined {
  const leaders = simulation.listLeaders().map(({ id }) => id)
  switch (role) {
    case "leader":
      return leaders[0]
    case "staleLeader":
      return leaders[1] ?? leaders[0]
    case "formerLeader": {
      const winners = simulation.records.flatMap((record) => record.winners)
      return winners.findLast(({ node }) => node !== winners.at(-1)?.node)?.node
    }
    case "candidate":
      return pick(simulation.nodes.filter(({ status }) => status.role === "candidate"))?.id
    case "outsider":
      // The first or the last member of the bare majority that lags most.
      return listOutsidersFirst(simulation)[pick([0, Math.floor(simulation.nodes.length / 2)])]
    case "peer":
      return pick(simulation.records.at(-1)?.event?.peers ?? [])
    case "same":
      return simulation.records.at(-1)?.event?.node
    case "newest":
      return simulation.nodes.length
    case "involved":
      return pick(involved)
    case "awaiting": {
      const counts = simulation.nodes.map(({ id }) => listSlowMessages(simulation, id).length)
      return counts.indexOf(Math.max(...counts)) + 1
    }
    case "active":
      return simulation.lastActive
    case "any":
      return undefined
  }
}

/**
 * All nodes, beginning with those whose newest received message is oldest, so that probably lag most. The newest leader
 * is last.
 */
function listOutsidersFirst(simulation: Simulation): readonly number[] {
  const [leader] = simulation.listLeaders()
  const others = simulation.nodes.filter((node) => node !== leader).sort((a, b) => a.newestReceived - b.newestReceived)
  return [...others, ...(leader ? [leader] : [])].map(({ id }) => id)
}

/** The peers of an event at `node`. `down` is the node that the run currently leaves out of its events. */
export function findPeers(
  simulation: Simulation,
  node: number,
  reach: Exclude<Reach, "newMajority">,
  pick: Picker,
  down: number | undefined,
): readonly number[] {
  if (reach === "same") return simulation.records.at(-1)?.event?.peers ?? []
  const all = listOutsidersFirst(simulation)
  if (reach === "allButLeader")
    return all
      .slice(0, -1)
      .filter((id) => id !== node && id !== down)
      .sort((a, b) => a - b)
  const { voters = all } = simulation.node(node).status
  const peers = all.filter(
    (id) => id !== node && id !== down && (voters.includes(id) || reach === "all" || reach === "one"),
  )
  const half = Math.floor(voters.length / 2)
  const count = { none: 0, one: 1, majority: half, outsiders: half, all: peers.length }[reach]
  while (peers.length > count) peers.splice(reach === "outsiders" ? -1 : peers.indexOf(pick(peers)), 1)
  return peers.sort((a, b) => a - b)
}

/** The peers for the reach `newMajority`. */
export function findNewMajority(
  simulation: Simulation,
  node: number,
  { add, remove }: VoterChange,
  pick: Picker,
): readonly number[] {
  const { voters: before = [] } = simulation.node(node).status
  const voters = [...new Set([...before, ...add])].filter((id) => !remove.includes(id))
  const former = simulation.node(findNode(simulation, "formerLeader", pick, []) ?? node)
  const closeness = (id: number): number => Number(id === former.id) + Number(former.status.voters?.includes(id) ?? 0)
  const peerCount = Math.floor(voters.length / 2) + (voters.includes(node) ? 0 : 1)
  return voters
    .filter((id) => id !== node)
    .sort((a, b) => closeness(a) - closeness(b))
    .slice(0, peerCount)
    .sort((a, b) => a - b)
}

const burstMax = 16

export function pickOldMessages(simulation: Simulation, node: number, pick: Picker): readonly SentMessage[] {
  return pick([pickExchange, pickSingleMessages, pickSingleMessages])(simulation, node, pick)
}

/** The messages of rare types that are still under way to a node, in order. Those from an older epoch than the node's are left out. */
export function listSlowMessages(simulation: Simulation, node: number): readonly SentMessage[] {
  const { network } = simulation
  const common = network.listCommonTypes()
  const now = simulation.node(node).status.epoch
  return network
    .listArrivable(node)
    .filter(({ fate, type, epoch }) => fate === "underWay" && epoch >= now && !common.includes(type))
    .slice(-burstMax)
}

/**
 * The messages that were sent to a node in one earlier event, in order. `choose` selects that event, among those of the
 * same type as the last event if there are any.
 */
export function pickExchange(
  { network, records }: Simulation,
  node: number,
  choose: (events: readonly NodeEvent[]) => NodeEvent | undefined,
): readonly SentMessage[] {
  const byEvent = groupBy(network.listArrivable(node), ({ sentIn }) => sentIn)
  const earlier = records
    .slice(0, -1)
    .flatMap(({ event }) => (event !== undefined && byEvent.has(event.id) ? event : []))
  const alike = earlier.filter(({ op }) => op === records.at(-1)?.event?.op)
  return byEvent.get(choose(alike.length > 0 ? alike : earlier)?.id ?? -1)?.slice(0, burstMax) ?? []
}

/**
 * Either the last message of each sender, type and epoch, or a few random ones. Each type is equally likely, because
 * heartbeats would otherwise crowd out the rest. A correct node ignores most old messages, so one event delivers several
 * of them.
 */
function pickSingleMessages({ network }: Simulation, node: number, pick: Picker): readonly SentMessage[] {
  const all = network.listArrivable(node)
  const late = all.filter(({ fate }) => fate === "underWay")
  const byType = [...groupBy(pick([all, late.length > 0 ? late : all]), ({ type }) => type).values()]
  if (byType.length === 0) return []
  if (pick([true, false])) {
    const alike = groupBy(pick([all, pick(byType)]), ({ from, type, epoch }) => `${from} ${type} ${epoch}`)
    return [...alike.values()].slice(-burstMax).flatMap((some) => some.slice(-1))
  }
  const types = pick([byType, [pick(byType)]])
  // Each message is one of the last 2, 6 or 40 of its type, so recent ones are likelier.
  return Array.from({ length: pick([1, 2, 4, 8]) }, () => pick(pick(types).slice(-pick([2, 6, 40]))))
}

/** A function that returns a random item of a list, or undefined for an empty list. The seed decides all its picks. */
export function newPicker(seed: number): Picker {
  let state = seed
  return (items) => {
    state = mixHash(state, 1)
    return items[(state >>> 0) % items.length] as (typeof items)[number]
  }
}
