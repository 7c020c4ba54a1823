// Groups the partitions of a cluster, so that the model runs once for each group and not once for each partition.
//
// Two partitions are in one group if they have the same settings and the same "shape": their replicas are in the same
// states, on brokers with the same traits, and share racks in the same way. If the input does not show where a topic
// is, it gets one placement of each shape that Kafka could choose.

import { modelSizeMax, type ReplicationSettings } from "../../deployment/cluster.ts"
import type { ObservedPartition } from "../../deployment/files/setting.ts"
import {
  brokersOf,
  type ClusterLayout,
  type ClusterTopic,
  canExist,
  hasDistinctVoters,
  type LayoutServer,
  racksOf,
} from "../../deployment/layout.ts"
import { cached, groupBy } from "../../support/collections.ts"
import { invariant } from "../../support/errors.ts"

/** A replica of a partition. An `eligible` one has left the ISR, and still has every acknowledged record (KIP-966). */
export interface PlacedReplica {
  readonly broker: LayoutServer
  readonly state: "inSync" | "eligible" | "behind"
}

/** Where a partition is now. */
export interface PartitionPlacement extends Omit<ReplicationSettings, "replicationFactor"> {
  /** The leader comes first, and then the rest of the ISR. */
  readonly copies: readonly PlacedReplica[]
  readonly hasLeader: boolean
}

/** A partition of a topic. Without `partition`, it is one of the ways in which the topic may be placed. */
export interface GroupedPartition {
  readonly topic: ClusterTopic
  readonly partition?: ObservedPartition
}

/** Partitions that behave the same in every failure, except for the ids of their brokers. */
export interface PartitionGroup {
  readonly example: PartitionPlacement
  readonly members: readonly GroupedPartition[]
}

/**
 * A key for what sets a broker apart in a failure: whether it votes, loses its disk or is down, and which ZooKeeper
 * servers it has no address of. Brokers with equal keys are interchangeable, as long as no rack fails.
 */
export const traitsOf = ({ seat, isEphemeral, isDown, unknownSeats = [] }: LayoutServer): string =>
  `${seat === undefined ? "" : "v"}${isEphemeral ? "e" : ""}${isDown ? "d" : ""}${unknownSeats}`

/** The first follower in the ISR that can stand for a broker of a partition, or else that broker. */
export function findEquivalentFollower({ copies }: PartitionPlacement, broker: LayoutServer): LayoutServer {
  const followers = copies.slice(1).flatMap((replica) => (replica.state === "inSync" ? replica.broker : []))
  const isAlike = (one: LayoutServer): boolean => one.rack === broker.rack && traitsOf(one) === traitsOf(broker)
  return (followers.includes(broker) && followers.find(isAlike)) || broker
}

/** Racks with the same traits can stand for each other: they have the same part of the quorum. */
export function rackTraitsOf(layout: ClusterLayout, servers: readonly LayoutServer[]): string {
  const voters = servers.filter(({ seat }) => seat !== undefined)
  const areDistinct = hasDistinctVoters(layout)
  return voters
    .map((voter) => (areDistinct ? String(voter.seat) : traitsOf(voter)))
    .sort()
    .join("+")
}

const brokersById = new WeakMap<ClusterLayout["servers"], ReadonlyMap<number, LayoutServer>>()

/**
 * The placement of a partition that the input lists. A reassignment can give it more replicas than the model supports.
 * Some replicas outside the ISR are then left out.
 */
export function placementOf(
  layout: ClusterLayout,
  topic: ClusterTopic,
  partition: ObservedPartition,
): PartitionPlacement {
  const byId = cached(brokersById, layout.servers, () => new Map(brokersOf(layout).map((one) => [one.id, one])))
  const { leader, replicas, isr, elr = [] } = partition
  const copies = replicas.map((id): PlacedReplica => {
    const broker = byId.get(id)
    invariant(broker, `no broker ${id}`)
    if (id === leader || (isr.includes(id) && (leader === null || !broker.isDown))) return { broker, state: "inSync" }
    return { broker, state: elr.includes(id) ? "eligible" : "behind" }
  })
  // The order is the leader, the ISR, and then the others. `elr` lists the eligible leader replicas (KIP-966).
  const rank = ({ broker, state }: PlacedReplica): number =>
    broker.id === leader ? 0 : { inSync: 1, behind: 2, eligible: 3 }[state]
  const sorted = copies.sort((a, b) => rank(a) - rank(b)).slice(0, modelSizeMax)
  const { minInsyncReplicas, uncleanElection } = topic
  const hasLeader = sorted[0]?.broker.id === leader && !sorted[0]?.broker.isDown
  return { minInsyncReplicas, uncleanElection, copies: sorted, hasLeader }
}

/**
 * Sorts the partitions of some topics into groups, so that the model runs once for each group. A failure that names
 * some servers needs separate groups for them.
 */
export function groupPartitions(
  layout: ClusterLayout,
  topics: readonly ClusterTopic[],
  named: readonly LayoutServer[] = [],
): readonly PartitionGroup[] {
  const shapeOf = createShapeOf(layout, named)
  const groups = new Map<string, { readonly example: PartitionPlacement; readonly members: GroupedPartition[] }>()
  const add = (example: PartitionPlacement, member: GroupedPartition): void => {
    const { minInsyncReplicas, uncleanElection, hasLeader, copies } = example
    const key = `${minInsyncReplicas} ${uncleanElection} ${hasLeader} ${shapeOf(copies)}`
    cached(groups, key, () => ({ example, members: [] })).members.push(member)
  }
  const possible = new Map<number, readonly (readonly PlacedReplica[])[]>()
  for (const topic of topics) {
    for (const partition of topic.partitions ?? []) add(placementOf(layout, topic, partition), { topic, partition })
    if (topic.partitions !== undefined || !canExist(layout, topic)) continue
    const { minInsyncReplicas, uncleanElection } = topic
    const count = topic.replicationFactor
    for (const copies of cached(possible, count, () => listPossibleReplicas(layout, count, shapeOf)))
      add({ minInsyncReplicas, uncleanElection, copies, hasLeader: copies[0]?.state === "inSync" }, { topic })
  }
  return [...groups.values()]
}

type ShapeOf = (copies: readonly PlacedReplica[]) => string

/** The shape of a placement has the state and the traits of each replica, and shows which replicas share a rack. */
function createShapeOf(layout: ClusterLayout, named: readonly LayoutServer[]): ShapeOf {
  const racks = new Map([...racksOf(layout)].map(([rack, servers]) => [rack, rackTraitsOf(layout, servers)]))
  const traits = new Map(
    brokersOf(layout).map((broker) => [
      broker,
      `${traitsOf(broker)}/${racks.get(broker.rack ?? "") ?? ""}/${named.indexOf(broker)}`,
    ]),
  )
  return (copies) => {
    let shape = ""
    for (const { broker, state } of copies) {
      const firstInRack = copies.findIndex((other) => other.broker.rack === broker.rack)
      shape += `${state}/${traits.get(broker)}/${firstInRack} `
    }
    return shape
  }
}

/**
 * One placement of each shape that Kafka may give to a new partition. Any broker may lead. If Kafka knows the racks, it
 * spreads the replicas evenly over them (`AdminUtils.assignReplicasToBrokersRackAware`, `StripedReplicaPlacer`).
 */
function listPossibleReplicas(
  layout: ClusterLayout,
  count: number,
  shapeOf: ShapeOf,
): readonly (readonly PlacedReplica[])[] {
  const all = brokersOf(layout).map((broker): PlacedReplica => ({ broker, state: broker.isDown ? "behind" : "inSync" }))
  const racks = groupBy(all, ({ broker }) => broker.rack)
  // Racks of one shape may still differ in their brokers, so the key includes these brokers.
  const contents = new Map<PlacedReplica, string>()
  for (const copies of racks.values()) {
    const shapes = copies.map((replica) => shapeOf([replica])).sort()
    for (const replica of copies) contents.set(replica, shapes.join())
  }
  // Placements grow by one replica at a time. After each step, only one of those with the same key is kept.
  const longer = (copies: readonly PlacedReplica[]): readonly (readonly PlacedReplica[])[] => {
    const free = [...racks.values()]
      .map((inRack) => ({ left: inRack.filter((one) => !copies.includes(one)), size: inRack.length }))
      .filter(({ left }) => left.length > 0)
    const fewest = Math.min(...free.map(({ left, size }) => size - left.length))
    return free.flatMap(({ left, size }) =>
      layout.isRackAware && size - left.length > fewest ? [] : left.map((one) => [...copies, one]),
    )
  }
  const distinct = (
    placements: readonly (readonly PlacedReplica[])[],
    keyOf: ShapeOf,
  ): readonly (readonly PlacedReplica[])[] => [...groupBy(placements, keyOf).values()].map(([first]) => first)
  const numbers = [...new Set(contents.values())]
  const keyOf: ShapeOf = (copies) => shapeOf(copies) + copies.map((one) => numbers.indexOf(contents.get(one) ?? ""))
  let found: readonly (readonly PlacedReplica[])[] = [[]]
  for (let length = 0; length < count; length += 1) found = distinct(found.flatMap(longer), keyOf)
  const upFirst = found.map((copies) =>
    copies.toSorted((a, b) => Number(a.state === "behind") - Number(b.state === "behind")),
  )
  return distinct(upFirst, shapeOf)
}
