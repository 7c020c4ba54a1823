import { type Assignment, type Entries, isWritten, type MemberOffset } from "../entries.ts"
import type { TransactionError } from "../requests.ts"
import { noOffsets, type OffsetStore, withCommitted, withMarker, withPending } from "./offset-store.ts"

/*
 * The group coordinator changes its memory and its log together, and a new one replays its log to the end. So its memory is a
 * function of the log of the leader (CoordinatorRuntime).
 */

/** The group starts with the first member as the owner of the input partition. */
const firstAssignment: Assignment = { kind: "assignment", generation: 1, owner: 1 }

export const assignmentIn = (entries: Entries): Assignment =>
  entries.map((entry) => entry?.content).findLast((content) => content?.kind === "assignment") ?? firstAssignment

/** The offset store of a group with one partition, `input`. */
function storeIn(entries: Entries): OffsetStore<MemberOffset> {
  let store: OffsetStore<MemberOffset> = noOffsets
  for (const entry of entries) {
    const input = entry?.content
    if (input?.kind === "marker") store = withMarker(store, input)
    if (input?.kind === "offset")
      store = isWritten(input) ? withPending(store, input.producerId, { input }) : withCommitted(store, { input })
  }
  return store
}

/** The group's committed offset, or null. */
export const committedOffset = (entries: Entries): MemberOffset | null => storeIn(entries).offsets.input ?? null

/** Whether an open transaction has an offset. */
export const hasPendingOffset = (entries: Entries): boolean => storeIn(entries).pending.length > 0

/** Only a member of the present generation can commit (ClassicGroup.validateOffsetCommit). */
export function memberError(entries: Entries, { member, generation }: MemberOffset): TransactionError | null {
  const present = assignmentIn(entries)
  if (member !== present.owner) return "UNKNOWN_MEMBER_ID"
  return generation === present.generation ? null : "ILLEGAL_GENERATION"
}
