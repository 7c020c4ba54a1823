import { applyRule } from "../../apply-rule.ts"
import { extensionOf } from "../../blame-rules.ts"
import type { ElectedLeaderAndIsr, offlineElection } from "../../broker/decisions/leader-election.ts"
import type { BrokerId } from "../../broker/state.ts"
import type { ElectLeaderInput } from "../../rule-inputs.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ZkController } from "./state.ts"

interface PartitionElection extends Pick<ElectLeaderInput, "partition" | "election" | "replicas"> {
  readonly stored: Pick<ElectLeaderInput, "leader" | "leaderEpoch" | "isr">
  readonly isActive: (broker: BrokerId) => boolean
  readonly isUncleanAllowed?: boolean
}

/** Elects a partition's leader by one of Kafka's strategies, or by the rule that replaces them. Null if nobody is elected. */
export function electLeader(
  { replacedRules }: ZkKafka,
  controller: Pick<ZkController, "live">,
  strategy: typeof offlineElection,
  { partition, election, replicas, stored, isActive, isUncleanAllowed = false }: PartitionElection,
): ElectedLeaderAndIsr | null {
  const { isr } = stored
  const usual = strategy(replicas, isr, isActive, isUncleanAllowed)
  if (!replacedRules.electLeader) return usual
  // The input has the same form in both modes, but this mode has no ELR and no last known leader. A rule gets the broker epochs
  // only if the user has also added state and actions to the model (`extensionOf`).
  const input: ElectLeaderInput = {
    partition,
    election,
    leader: stored.leader,
    leaderEpoch: stored.leaderEpoch,
    replicas: [...replicas],
    isr: [...isr],
    elr: [],
    lastKnownLeader: null,
    activeBrokers: [...new Set([...replicas, ...isr])].filter(isActive),
    isUncleanAllowed,
    ...(extensionOf(replacedRules) && { brokerEpochs: { ...controller.live } }),
  }
  const leader = applyRule(replacedRules, "electLeader", input, (given) => {
    const isLive = (broker: BrokerId) => given.activeBrokers.includes(broker)
    return strategy(given.replicas, given.isr, isLive, given.isUncleanAllowed)?.leader ?? null
  })
  if (leader === null) return null
  // A user's rule names only the leader. The ISR is Kafka's own if that has the leader. Otherwise a member of the old
  // ISR keeps the active members, and any other leader is alone.
  if (usual?.isr.includes(leader)) return { leader, isr: usual.isr }
  return {
    leader,
    isr: isr.includes(leader) ? isr.filter((broker) => broker === leader || isActive(broker)) : [leader],
  }
}
