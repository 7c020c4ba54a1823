// Expires the committed offsets of groups after `offsets.retention.minutes`.

import { mayExpire } from "../../../src/model/groups/coordinator/deletion.ts"
import type { GroupMetadata } from "../../../src/model/groups/coordinator/group.ts"
import { storedIn } from "../../../src/model/transactions/offsets/offset-store.ts"
import { consumerCodec } from "../consumer-codec.ts"
import type { ClusterServer } from "../server.ts"

/** When a check first found each generation of a group empty. So offsets can expire one check later than in Kafka. */
const emptySince = new WeakMap<ClusterServer, ReadonlyMap<string, number>>()

/**
 * The key in `emptySince` of a classic group that its members have left, or null for any other group. The offsets of
 * such a group age from when its last member left, and all others from their commit (KIP-211).
 */
const emptyGeneration = (id: string, group: GroupMetadata): string | null =>
  group.type === "classic" && group.state === "Empty" && group.protocolType ? `${group.generation} ${id}` : null

/** Deletes old offsets, and then the empty groups that have none (GroupCoordinatorShard.cleanupGroupMetadata). */
export function expireOffsets(server: ClusterServer, now = Date.now()): void {
  const { brokers, groups } = server.driver
  const before = emptySince.get(server)
  const after = new Map<string, number>()
  const oldest = now - 60_000 * server.number("offsets.retention.minutes")
  const all = brokers.flatMap((broker) =>
    [...(groups.at(broker)?.groups ?? [])].map(([id, entry]) => ({ broker, id, ...entry })),
  )
  emptySince.set(server, after)
  for (const { broker, id, group, offsets, pending } of all) {
    if (group === null) continue
    const key = emptyGeneration(id, group)
    let since: number | undefined
    if (key !== null) {
      since = before?.get(key) ?? now
      after.set(key, since)
    }
    const expired = Object.entries(offsets)
      .filter(([partition, { time }]) => (since ?? time) <= oldest && mayExpire(consumerCodec, group, partition))
      .filter(([partition]) => !pending.some((one) => one.partition === partition))
    for (const [partition] of expired) groups.timeOut(broker, id, { kind: "OffsetExpired", partition })
    // If no offset is left, neither a committed nor a pending one, the group is deleted. The coordinator ignores that
    // if it has members.
    if (expired.length === storedIn({ offsets, pending }).length) groups.timeOut(broker, id, { kind: "DeleteGroups" })
  }
}
