import type { Happening } from "../../../engine/index.ts"
import { indexOf, topicOf } from "../names.ts"
import type { BrokerId, PartitionName } from "../state.ts"
import type { Stored, StoredMetadata } from "../stored-metadata.ts"

/** The state of a partition. */
export const storedIn = ({ partitions }: StoredMetadata, partition: PartitionName): Stored | undefined =>
  partitions.find((each) => each.partition === partition)

/** Which brokers came and went, and who was elected controller. That a session is lost says already that its node is gone. */
export function registrations(
  old: StoredMetadata,
  now: StoredMetadata,
  brokers: readonly BrokerId[],
  isExpiry: boolean,
): readonly Happening[] {
  const changes = brokers.flatMap((id): Happening[] => {
    const [was, is] = [old.brokers[id], now.brokers[id]]
    if (was === is || (isExpiry && is === undefined)) return []
    return [{ who: `broker ${id}`, does: is === undefined ? "is no longer registered" : "is registered" }]
  })
  const [was, is] = [old.controller, now.controller]
  if (was?.since === is?.since) return changes
  if (is == null) return [...changes, { who: `broker ${was?.broker}`, does: "is no longer the controller" }]
  return [...changes, { who: `broker ${is.broker}`, does: "is elected controller" }]
}

/** What became of a topic. */
export function topicNews(old: StoredMetadata, now: StoredMetadata, partition: PartitionName): readonly Happening[] {
  const topic = topicOf(partition)
  const who = `topic ${topic}`
  const [was, is] = [old.topics[topic], now.topics[topic]]
  if (was !== undefined && is === undefined) return [{ who, does: "is deleted" }]
  const created = was === undefined && is !== undefined ? [{ who, does: "is created" }] : []
  const doomed = is?.isBeingDeleted && !was?.isBeingDeleted ? [{ who, does: "is to be deleted" }] : []
  const replicas = (stored: typeof was): string => (stored?.assignment[indexOf(partition)] ?? []).join(",")
  const moved =
    was !== undefined && is !== undefined && replicas(was) !== replicas(is)
      ? [{ who: partition, does: `gets the replicas ${replicas(is)}` }]
      : []
  return [...created, ...doomed, ...moved]
}

/** Who was elected leader of a partition, and who came into its ISR and left it. */
export function isrNews(
  old: StoredMetadata,
  now: StoredMetadata,
  partition: PartitionName,
  of: string,
): readonly Happening[] {
  const [was, is] = [storedIn(old, partition), storedIn(now, partition)]
  if (was === is || is === undefined) return []
  const { leader, isr, leaderEpoch } = is
  const isElected = leader !== null && leader !== was?.leader
  const isOutside = isElected && was !== undefined && !was.isr.includes(leader)
  const elected = isElected
    ? [
        {
          who: `broker ${leader}`,
          does: `is elected leader of epoch ${leaderEpoch}${isOutside ? " from outside the ISR" : ""}${of}`,
        },
      ]
    : []
  const gone =
    leader === null && was !== undefined && was.leader !== null
      ? [{ who: `broker ${was.leader}`, does: `leads no longer${of}` }]
      : []
  const left = (was?.isr ?? []).filter((id) => !isr.includes(id) && !(isElected && id === was?.leader))
  const joined = was === undefined ? [] : isr.filter((id) => !was.isr.includes(id) && !(isElected && id === leader))
  return [
    ...elected,
    ...gone,
    ...left.map((id) => ({ who: `broker ${id}`, does: `leaves the ISR${of}` })),
    ...joined.map((id) => ({ who: `broker ${id}`, does: `joins the ISR${of}` })),
  ]
}
