/**
 * Text for counterexamples with KRaft: the metadata that brokers have not read yet, and their surprising reactions to
 * the metadata that they read in a step.
 */
import type { Happening, InFlightMessage, Where } from "../../../engine/index.ts"
import { brokerIds, findShownPartitions } from "../../broker/descriptions/focus.ts"
import { formatLeader } from "../../broker/descriptions/messages.ts"
import { type Replica, replicaName } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { selectWhere } from "../../timeline-parts.ts"
import type { PartitionRegistration } from "../controller/partition.ts"
import { versionAt } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

/** The new leader epochs and the deletions that replicas have not read yet, as messages from the controller. */
export function describeUnreadMetadata(state: KraftCluster, where: Where): readonly InFlightMessage[] {
  const { versions } = state.metadataLog
  return findShownPartitions(state, where).flatMap((partition) =>
    versions.slice(1).flatMap(({ offset, metadata }, index) => {
      const was = versions[index]?.metadata.partitions[partition]
      const is = metadata.partitions[partition]
      if (was?.leaderEpoch === is?.leaderEpoch) return []
      const content = is ? formatLeader(is.leader, is.leaderEpoch) : `${partition} is deleted`
      return ((is ?? was)?.replicas ?? [])
        .filter((broker) => isUp(state, broker) && (state.followers[broker]?.position ?? offset) < offset)
        .map((broker) => ({ from: "controller", to: `broker ${broker}`, name: "metadata update", content }))
    }),
  )
}

/** Describes a broker that keeps a replica that it was told to drop, or whose ISR is reset by a change that it knew. */
export function describeMetadataReads(before: KraftCluster, after: KraftCluster, where: Where): readonly Happening[] {
  return brokerIds(after).flatMap((id) => {
    const position = after.followers[id]?.position ?? null
    if (position === null || position === before.followers[id]?.position) return []
    const { partitions } = versionAt(after.metadataLog, position).metadata
    return findShownPartitions(after, where).flatMap((partition) => {
      const [was, is] = [before, after].map(({ replicas }) => replicas[replicaName(id, partition)])
      const read = partitions[partition]
      const isStray = (is?.leadership || is?.fetcher) && !read?.replicas.includes(id)
      return selectWhere(
        [isStray, `reads that it is no longer assigned its replica of ${partition}, but keeps it running`],
        [was && is && read && isIsrResetBy(read, was, is), `reads an ISR change of ${partition} that it knows already`],
      ).map((does) => ({ who: `broker ${id}`, does }))
    })
  })
}

/**
 * Whether reading a partition state that the leader already knew has changed its ISR, or dropped its pending change.
 */
const isIsrResetBy = (read: PartitionRegistration, was: Replica, { leadership }: Replica): boolean =>
  read.partitionEpoch <= was.partitionEpoch &&
  was.leadership !== null &&
  leadership !== null &&
  (was.leadership.isr.join() !== leadership.isr.join() ||
    (was.leadership.pending !== null && leadership.pending === null))
