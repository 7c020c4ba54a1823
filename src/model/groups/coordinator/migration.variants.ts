/**
 * The rules for upgrading and downgrading a group that differ from current Kafka: those of older releases, and fixes
 * that no release has. Each is off unless the configuration chooses it.
 */
import { sameData } from "../../../engine/data.ts"
import type { PartitionName } from "../../broker/ids.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import {
  type ClassicGroupMetadata,
  type ClassicMember,
  type ConsumerGroupMetadata,
  type ConsumerMember,
  heldBy,
  heldSince,
  isHeldByOther,
} from "./group.ts"
import type { GroupOperation } from "./operation.ts"

/** An unreleased fix: a classic group can be upgraded before it has chosen an assignor that all members have. */
export const upgradesWithoutAssignor = ({ earlyUpgrade }: CoordinatorRules): boolean => earlyUpgrade === "works"

/** An unreleased fix: a removed KIP-848 member whose group has become classic gets an error that it can recover from. */
export const asksToRejoin = ({ heartbeatAfterDowngrade }: CoordinatorRules): boolean =>
  heartbeatAfterDowngrade === "rejoins"

/** The fix of `vanished-group`: a JoinGroup that is refused leaves an empty KIP-848 group as it is. */
export const keepsEmptyGroup = ({ refusedConversion }: CoordinatorRules): boolean => refusedConversion === "keepsGroup"

/** An unreleased fix: a classic member that claims partitions must still be in the group. */
export const checksClaimant = (rules: CoordinatorRules, owned: readonly PartitionName[]): boolean =>
  owned.length > 0 && rules.removedClaimant === "refused"

/** The fix of `late-sync-timer`: a JoinGroup that changes neither the epoch nor the partitions of a member needs no SyncGroup. */
export const skipsSyncTimer = (rules: CoordinatorRules, old: ConsumerMember, member: ConsumerMember): boolean =>
  sameData([old.epoch, old.assigned], [member.epoch, member.assigned]) && rules.repeatedJoin === "untimed"

/** An older rule: an upgrade stored no partitions, so it always led to a new target assignment. */
export function forgetPartitions(rules: CoordinatorRules, group: ConsumerGroupMetadata): void {
  if (rules.upgradeTarget === "computed") group.partitions = []
}

/** The fix of `upgrade-overlap`: a member must first give up what its last JoinGroup has claimed. */
export function keepClaims({ codec, rules }: GroupOperation, group: ConsumerGroupMetadata): void {
  if (rules.upgradeClaims !== "kept") return
  for (const member of group.members) {
    const owned = codec.subscriptionOf(member.protocols?.[0]?.metadata ?? "")?.owned ?? []
    const revoking = owned.filter((one) => !(one in member.assigned) && !isHeldByOther(group, member, one))
    if (revoking.length > 0)
      Object.assign(member, { state: "UNREVOKED_PARTITIONS", revoking: heldSince(member.epoch, revoking) })
  }
}

/** An unreleased fix: until the rebalance of a downgrade ends, a member keeps its own epoch and partitions. */
export const keptAtDowngrade = ({ rules, codec }: GroupOperation, member: ConsumerMember): Partial<ClassicMember> =>
  rules.downgradeEpochs === "kept" ? { epoch: member.epoch, assignment: codec.assignmentOf(heldBy(member)) } : {}

/** An unreleased fix: the record of a downgrade says that the group has to rebalance. */
export const storedRebalance = (rules: CoordinatorRules): Partial<ClassicGroupMetadata> =>
  rules.downgradeRecord === "rebalancing" ? { state: "PreparingRebalance" } : {}

/**
 * Whether older rules and unreleased fixes rebalance when `member` replaces the last KIP-848 member. Null if none of
 * them applies. The caller then uses the current rule, which rebalances if the target assignment is older than the
 * group epoch. `old` is the member before it was replaced.
 */
export function otherDowngradeRule(
  rules: CoordinatorRules,
  group: ConsumerGroupMetadata,
  old: ConsumerMember,
  member: ConsumerMember,
): boolean | null {
  const byRule = {
    ifTargetIsOld: null,
    ifTopicsChange: !sameData(old.topics, member.topics),
    never: false,
    always: true,
  }
  const rebalances = byRule[rules.rebalanceAtDowngrade]
  const isTargetOld = group.assignmentEpoch < group.groupEpoch
  if (rebalances ?? isTargetOld) return rebalances
  if (!isTargetOld && rules.currentTargetAtDowngrade === "rebalances") return true
  const mustRevoke = (one: ConsumerMember): boolean =>
    one !== member && heldBy(one).some((held) => !one.target.includes(held))
  return (rules.unrevokedAtDowngrade === "rebalances" && group.members.some(mustRevoke)) || rebalances
}
