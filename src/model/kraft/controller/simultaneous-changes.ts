import { sameData } from "../../../engine/data.ts"
import { mapValues } from "../../tables.ts"
import type { MetadataImage } from "../state.ts"
import type { PartitionRegistration } from "./partition.ts"

/**
 * The controller replays the records of a request only after it has built all of them. So two changes of a partition in one
 * request both start from `before`. The second record overwrites the fields that it has, and raises the epochs again.
 * All but the partitions is taken from `first`.
 */
export function withBothChanges(before: MetadataImage, first: MetadataImage, second: MetadataImage): MetadataImage {
  const partitions = mapValues(first.partitions, (partition, name) => {
    const [old, next] = [before.partitions[name], second.partitions[name]]
    return old === undefined || next === undefined || old === next ? partition : overwrite(partition, old, next)
  })
  return { ...first, partitions }
}

function overwrite(
  partition: PartitionRegistration,
  old: PartitionRegistration,
  next: PartitionRegistration,
): PartitionRegistration {
  const changed = Object.entries(next).filter(
    ([field, value]) => !sameData(value, old[field as keyof PartitionRegistration]),
  )
  // A record that raises the leader epoch names its leader, even if that is the one from `old`. So it overwrites the first record's.
  const namesLeader = next.leaderEpoch > old.leaderEpoch
  return {
    ...partition,
    ...Object.fromEntries(changed),
    leader: namesLeader ? next.leader : partition.leader,
    leaderEpoch: partition.leaderEpoch + next.leaderEpoch - old.leaderEpoch,
    partitionEpoch: partition.partitionEpoch + next.partitionEpoch - old.partitionEpoch,
  }
}
