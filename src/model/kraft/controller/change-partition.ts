import { sameData } from "../../../engine/data.ts"
import { applyRule } from "../../apply-rule.ts"
import type { BrokerId } from "../../broker/index.ts"
import type { ElectLeaderInput } from "../../rule-inputs.ts"
import type { ExtendedElectLeaderInput, Rules } from "../../rules.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import {
  dropsRemovedReplicas,
  raisesEpochOnShrink,
  skipsLastLeader,
  trustsLastLeader,
  withOlderLastLeader,
} from "./change-partition.variants.ts"
import { completeReassignment } from "./complete-reassignment.ts"
import type { PartitionRegistration } from "./partition.ts"

/** What the controller knows besides the partition itself. */
export interface PartitionChangeContext {
  /** Whether a broker may lead: it is not fenced and not shutting down. */
  readonly isAcceptable: (broker: BrokerId) => boolean
  /** Whether a broker is fenced, or has never registered. */
  readonly isFenced: (broker: BrokerId) => boolean
  readonly minIsr: number
  /** Whether the cluster keeps eligible leader replicas (ELR). */
  readonly hasElr: boolean
  readonly partition: string
  readonly rules: KraftBehaviour & { readonly replaced?: Rules }
  /** More input for a user's rule `electLeader`. Only an extension gets it. */
  readonly extendedInput?: Pick<ExtendedElectLeaderInput, "brokerEpochs"> | undefined
}

/** What is asked for. Everything that is absent stays as it is. */
export interface PartitionChange
  extends Partial<Pick<PartitionRegistration, "isr" | "replicas" | "adding" | "removing">> {
  /** `usual`: the leader stays if it can. `preferred`: the first replica, if it can. `unclean`: any replica, if nobody else can. */
  readonly election?: "usual" | "preferred" | "unclean"
  /** Brokers that stopped without a controlled shutdown, and may have lost records. */
  readonly stoppedUncleanly?: readonly BrokerId[]
}

interface Elected {
  readonly leader: BrokerId | null
  readonly isUnclean: boolean
}

/**
 * Elects the leader of a partition. Only a broker that is neither fenced nor shutting down can lead. The first of these wins:
 *
 * 1. A member of the ISR or, if the ISR is empty, an eligible leader replica. Among these the leader stays, or else the order
 *    of the assignment decides. In a preferred election, the first replica comes before the leader.
 * 2. The last known leader, if the ISR is empty and no replica is eligible. It may have lost records.
 * 3. Any replica, in an unclean election.
 *
 * Source: PartitionChangeBuilder.electLeader.
 */
function chooseLeader(input: ElectLeaderInput, { hasElr, rules }: PartitionChangeContext): BrokerId | null {
  const { election, leader, replicas, isr, elr, lastKnownLeader } = input
  const isActive = (one: BrokerId): boolean => input.activeBrokers.includes(one)
  const canLead = (one: BrokerId): boolean => (isr.length > 0 ? isr : elr).includes(one) && isActive(one)
  const first = election === "preferred" ? replicas.slice(0, 1) : []
  const clean = [...first, ...(leader === null ? [] : [leader]), ...replicas].find(canLead)
  if (clean !== undefined) return clean

  const isNobodyEligible = hasElr && isr.length === 0 && elr.length === 0
  if (isNobodyEligible && lastKnownLeader !== null && (trustsLastLeader(rules) || isActive(lastKnownLeader)))
    return lastKnownLeader

  return input.isUncleanAllowed ? (replicas.find(isActive) ?? null) : null
}

/** Holds an election if the leader cannot stay, or if a preferred election is requested. */
function electLeader(
  before: PartitionRegistration,
  { replicas, isr, elr }: Pick<PartitionRegistration, "replicas" | "isr" | "elr">,
  context: PartitionChangeContext,
  election: NonNullable<PartitionChange["election"]>,
): Elected {
  const { partition, isAcceptable, rules } = context
  const clean = isr.length > 0 ? isr : elr
  const staying = clean.find((one) => one === before.leader && isAcceptable(one)) ?? null
  if (staying !== null && election !== "preferred") return { leader: staying, isUnclean: false }
  const brokers = new Set([...replicas, before.leader, before.lastLeader].filter((one) => one !== null))
  const input: ElectLeaderInput = {
    partition,
    election: election === "preferred" ? "preferred" : "failover",
    leader: before.leader,
    leaderEpoch: before.leaderEpoch,
    replicas: [...replicas],
    isr: [...isr],
    elr: [...elr],
    lastKnownLeader: before.lastLeader === null || skipsLastLeader(rules, before) ? null : before.lastLeader,
    activeBrokers: [...brokers].filter(isAcceptable),
    isUncleanAllowed: election === "unclean",
    ...context.extendedInput,
  }
  const leader = applyRule(rules.replaced, "electLeader", input, (given) => chooseLeader(given, context)) ?? staying
  return { leader, isUnclean: leader !== null && !clean.includes(leader) }
}

/**
 * The partition after a change, or null where nothing changes. Every change of a partition is made here, and in this order:
 * complete a reassignment, find the eligible replicas, elect, and raise the epochs (PartitionChangeBuilder).
 * `withOlderLastLeader` returns the last leader that it is given, except in old releases that noted another one.
 */
export function changePartition(
  before: PartitionRegistration,
  context: PartitionChangeContext,
  change: PartitionChange,
): PartitionRegistration | null {
  const { hasElr, rules } = context
  const assignment = completeReassignment(
    {
      replicas: change.replicas ?? before.replicas,
      adding: change.adding ?? before.adding,
      removing: change.removing ?? before.removing,
      isr: change.isr ?? before.isr,
    },
    rules.reassignmentEnds,
  )
  const elr = computeElr(before, assignment, context, change.stoppedUncleanly ?? [])
  const { leader, isUnclean } = electLeader(
    before,
    { replicas: assignment.replicas, isr: assignment.isr, elr },
    context,
    change.election ?? "usual",
  )
  const isFromElr = leader !== null && leader !== before.leader && elr.includes(leader)
  // Without eligible replicas, the last member of an ISR stays in it.
  const wanted = assignment.isr.length === 0 && !hasElr ? before.isr : assignment.isr
  const isr = leader !== null && (isUnclean || isFromElr) ? [leader] : wanted

  const loses = (some: readonly BrokerId[], others: readonly BrokerId[]) => some.some((one) => !others.includes(one))
  const isNewEpoch =
    leader !== before.leader ||
    loses(before.replicas, assignment.replicas) ||
    (loses(before.isr, isr) && raisesEpochOnShrink(rules))
  const after: PartitionRegistration = {
    replicas: assignment.replicas,
    adding: assignment.adding,
    removing: assignment.removing,
    isr,
    elr: isUnclean ? [] : elr.filter((one) => one !== leader || !isFromElr),
    lastLeader:
      hasElr && leader === null
        ? withOlderLastLeader(rules, before, isr, lastLeaderOf(before, assignment, context))
        : null,
    leader,
    leaderEpoch: before.leaderEpoch + (isNewEpoch ? 1 : 0),
    partitionEpoch: before.partitionEpoch,
    isRecovering: isUnclean || before.isRecovering,
  }
  return sameData(after, before) ? null : { ...after, partitionEpoch: before.partitionEpoch + 1 }
}

/**
 * The last leader of a partition that has none, even if it is no replica any more (maybeUpdateLastKnownLeader). After a cold start
 * the ISR has brokers that have yet to start. If a reassignment leaves only those, the first takes the place of the removed leader.
 */
function lastLeaderOf(
  before: PartitionRegistration,
  { replicas, isr }: Pick<PartitionRegistration, "replicas" | "isr">,
  { isFenced }: PartitionChangeContext,
): BrokerId | null {
  const last = before.lastLeader ?? before.leader
  const isInIsr = last !== null && before.isr.includes(last)
  const isRemovedNow = isInIsr && before.replicas.includes(last) && !replicas.includes(last)
  return (isRemovedNow ? isr.find((one) => before.isr.includes(one) && isFenced(one)) : undefined) ?? last
}

/**
 * The ELR after a change. While the ISR is smaller than min.insync.replicas, the high watermark cannot advance. So a
 * replica that leaves the ISR then has every committed record, and stays eligible unless it has stopped uncleanly.
 */
function computeElr(
  { isr: before, elr }: PartitionRegistration,
  { replicas, isr }: Pick<PartitionRegistration, "replicas" | "isr">,
  { hasElr, minIsr, rules }: PartitionChangeContext,
  stoppedUncleanly: readonly BrokerId[],
): readonly BrokerId[] {
  if (!hasElr || isr.length >= minIsr) return []
  const candidates = [...new Set([...elr, ...before])].sort((a, b) => a - b)
  const left = candidates.filter((one) => !isr.includes(one) && !stoppedUncleanly.includes(one))
  return dropsRemovedReplicas(rules) ? left.filter((one) => replicas.includes(one)) : left
}
