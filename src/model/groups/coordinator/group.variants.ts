/**
 * The extra state and checks that some unreleased fixes need for a group's members. Each fix is off unless the
 * configuration chooses it.
 */
import type { CoordinatorRules } from "./behaviour.ts"
import type { ClassicGroupMetadata, ClassicMember, GroupMetadata, MemberIdentity } from "./group.ts"
import type { GroupInput } from "./requests.ts"

/** What unreleased fixes remember about a member. With the rules of a release, a member has none of it. */
export interface FixNotes {
  /** With `unwrittenSuccessor: rejoins`: its id as a record of a classic group had it. A later one may have been lost. */
  storedId?: string
  /** With `absentMember: refused`: its id when a rebalance ended without it. */
  absentId?: string
}

/** The notes stay with a member when its group migrates. */
export const fixNotesOf = ({ storedId, absentId }: FixNotes): FixNotes => ({
  ...(storedId && { storedId }),
  ...(absentId && { absentId }),
})

/** The notes that the record of a classic group adds to a member. */
export const storedFixNotes = (rules: CoordinatorRules, { memberId, instanceId }: MemberIdentity): FixNotes =>
  instanceId !== null && rules.unwrittenSuccessor === "rejoins" ? { storedId: memberId } : {}

/** An unreleased fix: a member that is known only from the log fences nobody, because its successor may be unwritten. */
export const isKnownOnlyFromLog = ({ memberId, storedId }: MemberIdentity): boolean => storedId === memberId

/** The group's generation. Only with `downgradeEpochs: kept` does a member have its own, until the next one begins. */
export const generationOf = (group: ClassicGroupMetadata, member: ClassicMember): number =>
  member.epoch ?? group.generation

/** A new generation ends the epochs from a downgrade, and the fix of `absent-claimant` notes who has missed it. */
export function updateFixNotes(rules: CoordinatorRules, { members }: ClassicGroupMetadata): void {
  for (const member of members) {
    delete member.epoch
    if (member.awaitingJoin === null && rules.absentMember === "refused") member.absentId = member.memberId
  }
}

/** The fix of `absent-claimant`: a static member that has missed a generation needs a new id. */
export const isFromAbsentMember = (group: GroupMetadata | null, input: GroupInput<unknown>): boolean =>
  (input.kind === "JoinGroup" || input.kind === "SyncGroup") &&
  (group?.members.some(({ memberId, absentId }) => memberId === input.memberId && absentId === memberId) ?? false)
