import { type InputAssignment, isWritten, type MemberOffset, type TxnLogEntries } from "../entries.ts"
import type { TransactionError } from "../requests.ts"
import { noOffsets, type OffsetStore, withCommitted, withMarker, withPending } from "./offset-store.ts"

/*
 * The group coordinator changes its memory and its log together, and a new one replays its log to the end. So its memory is a
 * function of the log of the leader (CoordinatorRuntime).
 */

/** The group starts with the first member as the owner of the input partition. */
const firstAssignment: InputAssignment = { kind: "assignment", generation: 1, owner: 1 }

export const findAssignment = (entries: TxnLogEntries): InputAssignment =>
  entries.map((entry) => entry?.content).findLast((content) => content?.kind === "assignment") ?? firstAssignment

/** The offset store of a group with one partition, `input`. */
function replayOffsets(entries: TxnLogEntries): OffsetStore<MemberOffset> {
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
export const committedOffset = (entries: TxnLogEntries): MemberOffset | null =>
  replayOffsets(entries).offsets.input ?? null

/** Whether an open transaction has an offset. */
export const hasPendingOffset = (entries: TxnLogEntries): boolean => replayOffsets(entries).pending.length > 0

/** Only a member of the present generation can commit (ClassicGroup.validateOffsetCommit). */
export function validateMember(entries: TxnLogEntries, { member, generation }: MemberOffset): TransactionError | null {
  const present = findAssignment(entries)
  if (member !== present.owner) return "UNKNOWN_MEMBER_ID"
  return generation === present.generation ? null : "ILLEGAL_GENERATION"
}
