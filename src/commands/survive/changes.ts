// The configuration changes that advice can suggest. Each returns a changed copy of the cluster's layout, for the
// caller to try in the model.

import { modelSizeMax, type ReplicationSettings } from "../../deployment/cluster.ts"
import {
  brokersOf,
  type ClusterLayout,
  type ClusterTopic,
  isEnsemble,
  kindNames,
  type LayoutServer,
  racksOf,
  votersOf,
} from "../../deployment/layout.ts"
import { upTo } from "../../model/up-to.ts"

/** A change that an operator can make. */
export interface LayoutChange {
  readonly says: string
  readonly changed: ClusterLayout
}

/**
 * The changes of a cluster whose topics all have the same settings. Settings come first, then more replicas, then more
 * processes. A single replica is never enough, so `min.insync.replicas` stays above 1.
 */
export function proposeChanges(layout: ClusterLayout, settings: ReplicationSettings): readonly LayoutChange[] {
  const { uncleanElection, minInsyncReplicas, replicationFactor } = settings
  const brokers = brokersOf(layout).length
  const when = (isPossible: boolean, says: string, changed: () => ClusterLayout): readonly LayoutChange[] =>
    isPossible ? [{ says, changed: changed() }] : []
  const fewer = minInsyncReplicas - 1
  const more = [replicationFactor + 1, replicationFactor + 2].filter((replicas) => replicas <= modelSizeMax)
  return [
    ...proposeStorageChanges(layout),
    ...proposeAddressChanges(layout),
    ...when(uncleanElection, "unclean.leader.election.enable=false", () =>
      withSettings(layout, { uncleanElection: false }),
    ),
    ...proposeSyncChanges(layout),
    ...proposePlacementChanges(layout),
    ...when(fewer > 1, `min.insync.replicas=${fewer}`, () => withSettings(layout, { minInsyncReplicas: fewer })),
    ...more.flatMap((replicas) =>
      when(replicas <= brokers, `replication factor ${replicas}`, () => withReplicationFactor(layout, replicas)),
    ),
    ...proposeInternalChanges(layout),
    ...[brokers + 1, brokers + 2].flatMap((count) => [
      { says: `${count} brokers`, changed: withBrokers(layout, count) },
      ...when(
        count > replicationFactor && count <= Math.min(replicationFactor + 2, modelSizeMax),
        `${count} brokers and replication factor ${count}`,
        () => withReplicationFactor(withBrokers(layout, count), count),
      ),
    ]),
    ...proposeQuorumChanges(layout, settings),
  ]
}

/** Persistent storage, if some server lacks it. */
export function proposeStorageChanges(layout: ClusterLayout): readonly LayoutChange[] {
  const changed = { ...layout, servers: layout.servers.map(({ isEphemeral: _, ...server }) => server) }
  return layout.servers.some(({ isEphemeral }) => isEphemeral) ? [{ says: "persistent storage", changed }] : []
}

/** The missing addresses, if some broker does not know all ZooKeeper servers. */
export function proposeAddressChanges(layout: ClusterLayout): readonly LayoutChange[] {
  if (!layout.servers.some(({ unknownSeats }) => unknownSeats)) return []
  const servers = layout.servers.map(({ unknownSeats: _, ...server }) => server)
  return [{ says: "all ZooKeeper servers in zookeeper.connect", changed: { ...layout, servers } }]
}

const showsPartitions = ({ topics, offsets }: ClusterLayout): boolean =>
  [...topics, offsets].some(({ partitions }) => partitions !== undefined)

/** Proposes to get all brokers running and all replicas in sync, if the input shows the current state of the cluster. */
export function proposeSyncChanges(layout: ClusterLayout): readonly LayoutChange[] {
  if (isEnsemble(layout) || !(showsPartitions(layout) || layout.servers.some(({ isDown }) => isDown))) return []
  return [{ says: "all brokers running and all replicas in sync", changed: inSync(layout) }]
}

/** A rack-aware assignment, if the cluster has racks and may lack one. */
export function proposePlacementChanges(layout: ClusterLayout): readonly LayoutChange[] {
  if (isEnsemble(layout) || racksOf(layout).size === 0 || (layout.isRackAware && !showsPartitions(layout))) return []
  const changed = withEachTopic({ ...layout, isRackAware: true }, ({ partitions: _, ...topic }) => topic)
  return [{ says: "replicas spread across the racks", changed }]
}

export const withEachTopic = (layout: ClusterLayout, change: (topic: ClusterTopic) => ClusterTopic): ClusterLayout => ({
  ...layout,
  topics: layout.topics.map(change),
  offsets: change(layout.offsets),
  transactions: layout.transactions && change(layout.transactions),
})

const withSettings = (layout: ClusterLayout, settings: Partial<ClusterTopic>): ClusterLayout => ({
  ...layout,
  topics: layout.topics.map((topic) => ({ ...topic, ...settings })),
})

/** The known assignment does not fit another replication factor, so the topics may then be on any brokers. */
const withReplicationFactor = (layout: ClusterLayout, replicationFactor: number): ClusterLayout =>
  withSettings(layout, { replicationFactor, partitions: undefined })

const inSync = (layout: ClusterLayout): ClusterLayout =>
  withEachTopic({ ...layout, servers: layout.servers.map(({ isDown: _, ...server }) => server) }, (topic) => ({
    ...topic,
    partitions: topic.partitions?.map((one) => ({
      ...one,
      leader: one.leader ?? one.replicas[0] ?? null,
      isr: one.replicas,
    })),
  }))

/** The internal topics get three replicas, or as many as there are brokers. */
function proposeInternalChanges(layout: ClusterLayout): readonly LayoutChange[] {
  const replicationFactor = Math.min(3, brokersOf(layout).length)
  return (["offsets", "transactions"] as const).flatMap((key) => {
    const topic = layout[key]
    if (topic === null || topic.replicationFactor === replicationFactor || replicationFactor < 2) return []
    const changed = { ...layout, [key]: { ...topic, replicationFactor, partitions: undefined } }
    return [{ says: `replication factor ${replicationFactor} for ${topic.name}`, changed }]
  })
}

/**
 * New servers get the next ids, and the storage of the first server of their kind. Each goes to the rack that has
 * fewest of them.
 */
function createServers(layout: ClusterLayout, kind: LayoutServer["kind"], count: number): readonly LayoutServer[] {
  const last = layout.servers.reduce((most, { id }) => Math.max(most, id), 0)
  const all = layout.servers.filter((one) => one.kind === kind)
  const inRack = (rack: string): number => all.filter((one) => one.rack === rack).length
  for (const next of upTo(count)) {
    const [rack] = [...racksOf(layout).keys()].sort((a, b) => inRack(a) - inRack(b))
    all.push({ kind, id: last + next, rack, isEphemeral: all[0]?.isEphemeral, unknownSeats: all[0]?.unknownSeats })
  }
  return all.slice(all.length - count)
}

export const withBrokers = (layout: ClusterLayout, count: number): ClusterLayout => ({
  ...layout,
  servers: [...layout.servers, ...createServers(layout, "broker", count - brokersOf(layout).length)],
})

/** Proposes the next odd number of voters, because an even number tolerates no more failures than the odd one below. */
export function proposeQuorumChanges(
  layout: ClusterLayout,
  { replicationFactor }: ReplicationSettings,
): readonly LayoutChange[] {
  const { metadata } = layout
  const voters = votersOf(layout).length
  const count = voters + 1 + (voters % 2)
  const isCombined = metadata.kind === "kraft" && metadata.onBrokers
  const change = isCombined && count > 3 ? undefined : proposeVoters(layout, count)
  if (change === undefined) return []
  if (!isCombined || replicationFactor >= count) return [change]
  return [
    change,
    { says: `${change.says}, and replication factor ${count}`, changed: withReplicationFactor(change.changed, count) },
  ]
}

/**
 * A quorum with `count` voters. With `onBrokers`, the controllers are combined nodes, so further brokers become voters.
 * Undefined for an ensemble with ZooKeeper's hierarchical `groups`, or one that is too large for the model.
 */
export function proposeVoters(layout: ClusterLayout, count: number): LayoutChange | undefined {
  const { metadata } = layout
  const voters = votersOf(layout).length
  if (metadata.kind === "kraft" && metadata.onBrokers) {
    const larger = withBrokers(layout, Math.max(count, brokersOf(layout).length))
    const next = brokersOf(larger)
      .filter(({ seat }) => seat === undefined)
      .slice(0, count - voters)
    const servers = larger.servers.map((one) =>
      next.includes(one) ? { ...one, seat: voters + next.indexOf(one) + 1 } : one,
    )
    const changed = { ...larger, servers, metadata: { ...metadata, controllers: count } }
    const says = `${count} controllers on ${brokersOf(larger).length} brokers`
    return { says, changed }
  }
  if (metadata.kind === "zookeeper" && (metadata.groups !== undefined || count > modelSizeMax)) return undefined
  const kind = metadata.kind === "kraft" ? "controller" : "zookeeper"
  const more = createServers(layout, kind, count - voters).map((one, index) => ({ ...one, seat: voters + index + 1 }))
  const changed = {
    ...layout,
    servers: [...layout.servers, ...more],
    metadata: metadata.kind === "kraft" ? { ...metadata, controllers: count } : { ...metadata, servers: count },
  }
  return { says: `${count} ${kindNames[kind]}s`, changed }
}
