import { type BrokerId, isBeingReassigned, originReplicas, type PartitionName } from "../../broker/index.ts"
import type { Metadata } from "../state.ts"
import { type Rules, withChange } from "./elections.ts"
import type { PartitionRegistration } from "./partition.ts"

type Noted = Pick<PartitionRegistration, "adding" | "removing">

const without = (brokers: readonly BrokerId[], others: readonly BrokerId[]): readonly BrokerId[] =>
  brokers.filter((broker) => !others.includes(broker))

const sorted = (brokers: readonly BrokerId[]): readonly BrokerId[] => brokers.toSorted((a, b) => a - b)

/**
 * Gives a partition other replicas. The old ones stay until the new ones are in sync. If nothing has to be copied, that is at
 * once (PartitionReassignmentReplicas).
 */
export function withReplicas(
  rules: Rules,
  metadata: Metadata,
  partition: PartitionName,
  target: readonly BrokerId[],
): Metadata {
  const before = metadata.partitions[partition]
  const replicas = before?.replicas ?? []
  const removing = sorted(without(replicas, target))
  const adding = sorted(without(target, replicas))
  const change = { replicas: [...target, ...removing], adding, removing }
  return withChange(rules, metadata, partition, {
    ...change,
    ...(!replacesEarlierLists(rules) && before && stillNoted(before, change)),
  })
}

/**
 * Only lists with brokers in them are changed, so that those of an earlier reassignment can remain
 * (ReplicationControlManager.changePartitionReassignment).
 */
const stillNoted = (before: Noted, { adding, removing }: Noted): Noted => ({
  adding: adding.length > 0 ? adding : before.adding,
  removing: removing.length > 0 ? removing : before.removing,
})

/**
 * Cancels a reassignment: the added replicas go. Undefined if no member of the ISR would be left, since that could lose records
 * (PartitionReassignmentRevert).
 */
export function withoutReassignment(rules: Rules, metadata: Metadata, partition: PartitionName): Metadata | undefined {
  const before = metadata.partitions[partition]
  if (before === undefined || !isBeingReassigned(before)) return undefined
  const isr = without(before.isr, before.adding)
  if (isr.length === 0) return undefined
  return withChange(rules, metadata, partition, { replicas: originReplicas(before), isr, adding: [], removing: [] })
}

/** A fix that no release has: a reassignment leaves nothing of the one before it. */
const replacesEarlierLists = (rules: Rules): boolean => rules.secondReassignment === "replaces"
