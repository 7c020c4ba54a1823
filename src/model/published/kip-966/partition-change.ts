import { current } from "../../../engine/draft/index.ts"
import { intersect, replicaSet, without } from "../kafka/replica-sets.ts"
import type { Kip966Config } from "./config.ts"
import type { BrokerSet, Kip966BrokerId, Kip966Draft, Kip966Partition } from "./state.ts"

/**
 * The eligible leader replicas (ELR) after a change of the ISR or of the replicas. The ELR is empty if the ISR has
 * `minIsr` members. Otherwise replicas that leave the ISR join the ELR: the high watermark cannot rise then, so they
 * have all committed records.
 */
export function nextElr(
  { elr, isr }: Pick<Kip966Partition, "elr" | "isr">,
  nextIsr: BrokerSet,
  replicas: BrokerSet,
  { minIsr }: Pick<Kip966Config, "minIsr">,
): BrokerSet {
  if (nextIsr.length >= minIsr) return []
  return replicaSet([...intersect(elr, replicas), ...without(intersect(isr, replicas), nextIsr)])
}

type ElrRules = Pick<Kip966Config, "minIsr" | "lastKnownElr">

/**
 * Stores another partition, and adds it to the metadata log. It also updates `lastKnownElr`, the replicas that have
 * left the ELR since the ISR last had `minIsr` members.
 */
export function changePartition(
  draft: Kip966Draft,
  next: Omit<Kip966Partition, "lastKnownElr">,
  config: ElrRules,
): void {
  const { elr, lastKnownElr } = current(draft.partition)
  const left = intersect(next.replicas, without(elr, next.elr))
  const known =
    next.isr.length >= config.minIsr
      ? []
      : replicaSet([...(config.lastKnownElr === "all" ? lastKnownElr : []), ...left])
  const partition = { ...next, lastKnownElr: known }
  draft.partition = partition as never
  draft.metadataLog = [...current(draft.metadataLog), partition] as never
}

/** A leader that the controller elects, or null if it elects none. */
export type Kip966ElectedLeader = Kip966BrokerId | null

/** What the controller knows after a broker has come or gone. */
export interface BrokerChange {
  readonly isr: BrokerSet
  readonly elr: BrokerSet
  readonly unfenced: BrokerSet
}

/**
 * The leaders that the controller can elect after a change of brokers. `[null]` means that the leader stays, or that no
 * replica can lead.
 */
export function listElectable(
  partition: Pick<Kip966Partition, "leader">,
  change: BrokerChange,
): readonly Kip966ElectedLeader[] {
  const { isr, elr, unfenced } = change
  if (keepsLeader(partition, change)) return [null]
  if (isr.length > 0) return isr
  const eligible = intersect(elr, unfenced)
  return eligible.length > 0 ? eligible : [null]
}

/** Whether no election is necessary. Without a leader, that is if nobody can lead. */
const keepsLeader = ({ leader }: Pick<Kip966Partition, "leader">, { isr, elr, unfenced }: BrokerChange): boolean =>
  leader === null ? isr.length === 0 && intersect(elr, unfenced).length === 0 : isr.includes(leader)

/** Changes the partition after a change of brokers, if necessary. A leader from the ELR becomes a member of the ISR. */
export function applyBrokerChange(
  draft: Kip966Draft,
  change: BrokerChange,
  elected: Kip966ElectedLeader,
  config: ElrRules,
): void {
  const { isr, elr } = change
  const before = current(draft.partition) as Kip966Partition
  const partitionEpoch = before.partitionEpoch + 1
  draft.unfenced = [...change.unfenced]
  if (keepsLeader(before, change)) {
    if (isr.join() !== before.isr.join() || elr.join() !== before.elr.join())
      changePartition(draft, { ...before, isr, elr, partitionEpoch }, config)
    return
  }
  const isFromElr = elected !== null && isr.length === 0
  const next = isFromElr ? { isr: [elected], elr: without(elr, [elected]) } : { isr, elr }
  changePartition(
    draft,
    { ...before, ...next, leader: elected, leaderEpoch: before.leaderEpoch + 1, partitionEpoch },
    config,
  )
}
