/**
 * Text for the timeline of a counterexample: what a leader commits in a step, and where it relies on outdated knowledge
 * of the ISR or of its followers. `was` and `is` are the leader's replica before and after the step. `selectWhere`
 * keeps the texts whose condition holds.
 */
import { formatBrokerIds, selectWhere } from "../../timeline-parts.ts"
import { replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName, Replica } from "../state.ts"
import type { CommittedPartition } from "../stored-metadata.ts"
import { formatRecords } from "./records.ts"

/** A broker's replica of a partition, and the stored state of that partition. */
export interface ReplicaContext {
  readonly broker: BrokerId
  readonly partition: PartitionName
  readonly stored: CommittedPartition | undefined
  readonly minInsyncReplicas: number
}

/** What a leader commits, and when its view of the ISR differs from the stored one. */
export function describeLeader(
  was: Replica | null,
  is: Replica,
  state: DataPlane,
  context: ReplicaContext,
): readonly string[] {
  const old = was?.leadership?.isr
  const now = is.leadership?.isr
  const isMisled = old && now && !isSameSet(old, now) && !isSameSet(now, context.stored?.isr ?? now)
  const asked =
    was?.leaderEpoch === is.leaderEpoch && is.leadership?.pending === null ? was.leadership?.pending?.isr : undefined
  const commits = describeCommits(was, is, state, context)
  const used = state.brokers[context.broker]?.minInsyncReplicas[topicOf(context.partition)] ?? context.minInsyncReplicas
  const isTooFew = commits.length > 0 && now && used <= now.length && now.length < context.minInsyncReplicas
  const givesUp = asked && now && !isSameSet(asked, now)
  return [
    ...selectWhere(
      [isMisled, `adopts the outdated ISR ${now}`],
      [givesUp, `stops waiting for the ISR ${asked} that it has requested`],
    ),
    ...selectWhere([isTooFew, `still uses min.insync.replicas ${used}`]),
    ...commits,
  ]
}

export const isSameSet = (a: readonly BrokerId[], b: readonly BrokerId[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id))

/**
 * Describes the records that a leader has just committed. If a member of the stored ISR lacks them, the text says why
 * the leader did not wait for it. Only the first explanation that applies is used.
 */
function describeCommits(
  was: Replica | null,
  is: Replica,
  state: DataPlane,
  { partition, stored }: ReplicaContext,
): readonly string[] {
  if (is.leadership === null || was === null) return []
  const { highWatermark, leadership } = is
  if (was.leadership !== null && highWatermark < was.highWatermark)
    return [`lowers its high watermark to ${highWatermark}`]
  const records = was.leadership === null ? "" : formatRecords(is.log.slice(was.highWatermark, highWatermark))
  if (records === "") return []
  const replicaAt = (id: BrokerId): Replica | null | undefined => state.replicas[replicaName(id, partition)]
  const lacking = (stored?.isr ?? []).filter((id) => {
    const { log = [], logStart = 0 } = replicaAt(id) ?? {}
    return logStart < highWatermark && log[highWatermark - 1]?.value !== is.log[highWatermark - 1]?.value
  })
  const isCounted = (id: BrokerId): boolean => (leadership.followers[id] ?? 0) >= highWatermark
  const behind = leadership.isr.filter((id) => isCounted(id) && (replicaAt(id)?.leaderEpoch ?? 0) < is.leaderEpoch)
  return selectWhere(
    [
      lacking.some(isCounted),
      `commits ${records}, counting an old fetch of ${formatBrokerIds(lacking.filter(isCounted))}`,
    ],
    [
      lacking.some((id) => leadership.pending?.isr.includes(id)),
      `commits ${records} without ${formatBrokerIds(lacking)}, although it has requested the ISR ${leadership.pending?.isr}`,
    ],
    [
      lacking.some((id) => leadership.isr.includes(id)),
      `commits ${records} without ${formatBrokerIds(lacking)}, although its ISR is ${leadership.isr}`,
    ],
    [lacking.length > 0, `commits ${records} without ${formatBrokerIds(lacking)}, which it does not count as in sync`],
    [behind.length > 0, `commits ${records}, counting a fetch of ${formatBrokerIds(behind)} from an earlier epoch`],
    [true, `commits ${records}`],
  ).slice(0, 1)
}
