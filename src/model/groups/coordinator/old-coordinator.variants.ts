import type { OffsetStore } from "../../transactions/offsets/offset-store.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import { groupState, type MemberIdentity } from "./group.ts"
import type { GroupOperation } from "./operation.ts"

// The decisions in which the group coordinator before Kafka 4.0 differed from the current one (GroupCoordinator.scala).
// "It" in the comments below is that old coordinator.

/** It began a rebalance for each member in the list of a LeaveGroup. */
export const removesOneByOne = ({ rules }: GroupOperation, leaving: readonly MemberIdentity[]): boolean =>
  leaving.length > 1 && rules.isOldCoordinator === true

/** A pending member that left could end a join phase, but began none. */
export const ignoresPendingLeave = ({ rules, group }: GroupOperation): boolean =>
  group !== null && groupState(group) !== "PreparingRebalance" && rules.isOldCoordinator === true

/** An empty group outside any transaction ended when a deletion left it without offsets (cleanupGroupMetadata). */
export const endsWithLastOffset = ({ rules, group }: GroupOperation, { pending }: OffsetStore<unknown>): boolean =>
  group !== null && groupState(group) === "Empty" && pending.length === 0 && rules.isOldCoordinator === true

/** It never gave GROUP_ID_NOT_FOUND for a commit. */
export const lacksNotFoundError = (rules: CoordinatorRules): boolean => rules.isOldCoordinator === true

/** It counted the votes in a Scala map, whose order depends on the build. Here the earliest vote wins a tie. */
export const keepsOrderOfVotes = (rules: CoordinatorRules): boolean => rules.isOldCoordinator === true
