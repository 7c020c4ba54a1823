import { current } from "../../../engine/draft/index.ts"
import { replicaSet, shared, without } from "../kafka/replica-sets.ts"
import type { Kip966Config } from "./config.ts"
import type { BrokerId, Brokers, Kip966Draft, Partition } from "./state.ts"

/**
 * The ELR after a change of the ISR or of the replicas. It is empty if the ISR is large enough. If not, replicas that
 * leave the ISR join the ELR.
 */
export function nextElr(
  { elr, isr }: Pick<Partition, "elr" | "isr">,
  nextIsr: Brokers,
  replicas: Brokers,
  { minIsr }: Pick<Kip966Config, "minIsr">,
): Brokers {
  if (nextIsr.length >= minIsr) return []
  return replicaSet([...shared(elr, replicas), ...without(shared(isr, replicas), nextIsr)])
}

type Remembering = Pick<Kip966Config, "minIsr" | "lastKnownElr">

/** Stores another partition, and adds it to the metadata log. */
export function changePartition(draft: Kip966Draft, next: Omit<Partition, "lastKnownElr">, config: Remembering): void {
  const { elr, lastKnownElr } = current(draft.partition)
  const left = shared(next.replicas, without(elr, next.elr))
  const known =
    next.isr.length >= config.minIsr
      ? []
      : replicaSet([...(config.lastKnownElr === "all" ? lastKnownElr : []), ...left])
  const partition = { ...next, lastKnownElr: known }
  draft.partition = partition as never
  draft.metadataLog = [...current(draft.metadataLog), partition] as never
}

/** A leader that the controller elects, or null if it elects none. */
export type Elected = BrokerId | null

/** What the controller knows after a broker has come or gone. */
export interface BrokerChange {
  readonly isr: Brokers
  readonly elr: Brokers
  readonly unfenced: Brokers
}

/** The leaders that the controller can elect after a change of brokers. */
export function electable(partition: Pick<Partition, "leader">, change: BrokerChange): readonly Elected[] {
  const { isr, elr, unfenced } = change
  if (keepsLeader(partition, change)) return [null]
  if (isr.length > 0) return isr
  const eligible = shared(elr, unfenced)
  return eligible.length > 0 ? eligible : [null]
}

/** Whether no election is necessary. Without a leader, that is if nobody can lead. */
const keepsLeader = ({ leader }: Pick<Partition, "leader">, { isr, elr, unfenced }: BrokerChange): boolean =>
  leader === null ? isr.length === 0 && shared(elr, unfenced).length === 0 : isr.includes(leader)

/** Changes the partition after a change of brokers, if necessary. A leader from the ELR becomes a member of the ISR. */
export function applyBrokerChange(
  draft: Kip966Draft,
  change: BrokerChange,
  elected: Elected,
  config: Remembering,
): void {
  const { isr, elr } = change
  const before = current(draft.partition) as Partition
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
