/**
 * The rules of classic groups that differ from current Kafka: those of older releases, fixes that no release has, and
 * mutants, which are wrong on purpose. Each is off unless the configuration chooses it.
 */
import { sameData } from "../../../engine/data.ts"
import { topicOf } from "../../broker/names.ts"
import { filterSubscribed } from "../assignors.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import { type ClassicGroupMetadata, type ClassicMember, metadataOf } from "./group.ts"
import type { GroupOperation } from "./operation.ts"
import type { SyncGroup } from "./requests.ts"

/** Before KIP-394 the first JoinGroup of a dynamic member added it to the group. */
export const admitsWithoutId = ({ newcomer }: CoordinatorRules): boolean => newcomer === "admitted"

/** A mutant: a static member joins beside its predecessor. */
export const keepsPredecessor = ({ predecessor }: CoordinatorRules): boolean => predecessor === "kept"

/** Before KIP-814 a static leader that returned to a stable group did not learn that it leads. */
export const hidesLeadership = ({ returningLeader }: CoordinatorRules): boolean => returningLeader === "untold"

/** A mutant: the join phase goes on although its last pending member has joined. */
export const overlooksPendingMember = (
  rules: CoordinatorRules,
  group: ClassicGroupMetadata,
  memberId: string,
): boolean =>
  group.state === "PreparingRebalance" && group.pendingMembers.includes(memberId) && rules.lastPendingId === "unnoticed"

/** A mutant: a group stays in its first generation. */
export const keepsGeneration = (rules: CoordinatorRules, group: ClassicGroupMetadata): boolean =>
  rules.generation === "kept" && group.generation > 0

/** Before KAFKA-9801 a static member that returned while the leader computed the assignment got that generation. */
export const admitsWhileCompleting = (rules: CoordinatorRules, group: ClassicGroupMetadata): boolean =>
  group.state === "CompletingRebalance" && rules.returnWhileCompleting === "answered"

/** An unreleased fix, and the rules before KAFKA-9801 and KAFKA-12890: the group stops waiting for the SyncGroup of a replaced member. */
export function forgetReplacedSync(rules: CoordinatorRules, group: ClassicGroupMetadata, memberId: string): void {
  if (rules.replacedSync !== "awaited" || admitsWhileCompleting(rules, group))
    group.pendingSync = group.pendingSync.filter((id) => id !== memberId)
}

/** The fixes of KAFKA-12759 and `unwatched-partition`: a static member returns with other topics, or to new partitions. */
export const rebalancesAtReturn = (
  op: GroupOperation,
  group: ClassicGroupMetadata,
  old: ClassicMember,
  member: ClassicMember,
): boolean =>
  (op.rules.staticSubscription === "compared" && !sameData(topicsOf(op, old), topicsOf(op, member))) ||
  seesUnassigned(op, group, [old])

/** The fix of `unwatched-partition`. A returning leader assigns nothing, and watches its topics only from the JoinGroup response on. */
export const rebalancesAtSync = (
  op: GroupOperation,
  group: ClassicGroupMetadata,
  { memberId, assignments }: SyncGroup,
): boolean =>
  group.state === "Stable" && memberId === group.leader && assignments.length === 0 && seesUnassigned(op, group, [])

/** The fix of `second-assignment`. The group knows the first assignment only once it is committed, so until then any second one counts. */
export function rebalancesAtSecondAssignment(
  rules: CoordinatorRules,
  { leader, state, members }: ClassicGroupMetadata,
  sender: ClassicMember,
  { assignments }: SyncGroup,
): boolean {
  if (sender.memberId !== leader) return false
  const differs = ({ memberId, assignment }: ClassicMember): boolean =>
    assignments.some((one) => one.memberId === memberId && one.assignment !== assignment)
  const mayConflict = state === "Stable" ? members.some(differs) : sender.awaitingSync !== null
  return mayConflict && rules.secondAssignment === "rebalances"
}

const topicsOf = ({ codec }: GroupOperation, member: ClassicMember): readonly string[] =>
  codec.subscriptionOf(metadataOf(member, null))?.topics ?? []

/** A cooperative member may have revoked all partitions of a topic before it left, so the topics of `replaced` count too. */
function seesUnassigned(
  op: GroupOperation,
  { members }: ClassicGroupMetadata,
  replaced: readonly ClassicMember[],
): boolean {
  const { rules, codec, partitions } = op
  if (rules.partitionsWhileAway !== "noticed") return false
  const assigned = members.flatMap(({ assignment }) => codec.partitionsOf(assignment) ?? [])
  const topics = [...assigned.map(topicOf), ...replaced.flatMap((old) => topicsOf(op, old))]
  return filterSubscribed(partitions, [{ topics }]).length > assigned.length
}

/** An unreleased fix: the record of a group has all assignors of each member. */
export const storesAllAssignors = ({ storedAssignors }: CoordinatorRules): boolean => storedAssignors === "all"
