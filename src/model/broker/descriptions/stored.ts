/**
 * Text for the timeline of a counterexample: how one step has changed the stored metadata of a topic or a partition, in
 * ZooKeeper or in KRaft's metadata log. `was` and `is` are the values before and after the step. `selectWhere` keeps
 * the entries whose condition holds.
 */

import type { Happening } from "../../../engine/index.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { indexOf, topicOf } from "../names.ts"
import { findAssigned } from "../partition-ids.ts"
import type { BrokerId, PartitionName } from "../state.ts"
import type { CommittedPartition, StoredMetadata } from "../stored-metadata.ts"

/** The state of a partition. */
export const findStoredPartition = (
  { partitions }: StoredMetadata,
  partition: PartitionName,
): CommittedPartition | undefined => partitions.find((each) => each.partition === partition)

/** What became of the topic of a partition. */
export function describeTopicChange(
  old: StoredMetadata,
  now: StoredMetadata,
  partition: PartitionName,
  action: string,
): readonly Happening[] {
  const topic = topicOf(partition)
  const who = `topic ${topic}`
  const was = old.topics[topic]
  const is = now.topics[topic]
  // ZooKeeper mode marks a topic before it deletes it, and KRaft deletes it in one step. Otherwise its metadata was lost.
  if (is === undefined)
    return selectWhere([was, { who, does: was?.isBeingDeleted || action === "DeleteTopic" ? "is deleted" : "is gone" }])
  const [had, has] = [was, is].map((one) => findAssigned(one, indexOf(partition))?.join())
  // The target is the replica list that the partition has once its reassignment is complete.
  const target = findStoredPartition(now, partition)?.target.join() ?? has
  return selectWhere(
    [was === undefined, { who, does: "is created" }],
    [was && was.topicId !== is.topicId, { who, does: "gets a new topic id" }],
    [is.isBeingDeleted && !was?.isBeingDeleted, { who, does: "is marked for deletion" }],
    [was?.isBeingDeleted && !is.isBeingDeleted, { who, does: "is no longer marked for deletion" }],
    [
      was && was.minInsyncReplicas !== is.minInsyncReplicas,
      { who, does: `gets min.insync.replicas ${is.minInsyncReplicas}` },
    ],
    [
      had !== has && has,
      { who: partition, does: `gets the replicas ${has}${target === has ? "" : ` (target ${target})`}` },
    ],
  )
}

/** Who was elected leader of a partition, and who came into its ISR and left it. A new leader epoch is a turning point of the timeline. */
export function describePartitionChange(
  was: CommittedPartition | undefined,
  is: CommittedPartition | undefined,
): readonly Happening[] {
  if (was === is || is === undefined) return []
  const events = [...describeElection(was, is), ...(was ? describeIsrChange(was, is) : [])]
  if (was?.leaderEpoch === is.leaderEpoch && was.leader === is.leader) return events
  const [first = { who: is.partition, does: `gets leader epoch ${is.leaderEpoch}` }, ...others] = events
  return [{ ...first, isTurn: true }, ...others]
}

function describeElection(
  was: CommittedPartition | undefined,
  { partition, leader, leaderEpoch, replicas }: CommittedPartition,
): readonly Happening[] {
  if (leader === was?.leader) return []
  if (leader === null) return selectWhere([was, { who: partition, does: "loses its leader" }])
  // The end of a reassignment adds its new leader to the ISR and elects it in one decision.
  const isHandedOver = was?.leader != null && !replicas.includes(was.leader)
  const isOutside = was !== undefined && !was.isr.includes(leader) && !isHandedOver
  let from = ""
  if (isOutside) from = was.elr?.includes(leader) ? " from the ELR" : " from outside the ISR"
  const who = `broker ${leader}`
  // An election raises the epoch. So this is no election, but a write or a loss that has replaced the stored state.
  if (was !== undefined && leaderEpoch <= was.leaderEpoch)
    return [{ who, does: `is stored as the leader, with epoch ${leaderEpoch}` }]
  const implies = [`${who} becomes the leader in epoch ${leaderEpoch}`, `${who} joins the ISR`]
  return [{ who, does: `is elected leader of epoch ${leaderEpoch}${from}`, implies }]
}

function describeIsrChange(was: CommittedPartition, is: CommittedPartition): readonly Happening[] {
  const describeMoves = (
    from: readonly BrokerId[] = [],
    to: readonly BrokerId[] = [],
    does: string,
  ): readonly Happening[] => from.filter((id) => !to.includes(id)).map((id) => ({ who: `broker ${id}`, does }))
  return [
    ...describeMoves(was.isr, is.isr, "leaves the ISR"),
    ...describeMoves(is.isr, was.isr, "joins the ISR"),
    ...describeMoves(is.elr, was.elr, "joins the ELR"),
    ...describeMoves(was.elr, [...is.isr, ...(is.elr ?? [])], "leaves the ELR"),
  ]
}
