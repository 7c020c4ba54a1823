// An operation that was skipped may have put any value into a register. This file cuts a register's history at such
// operations, so that each piece can be checked without knowing what they did.

import { isReading, type SkippedOperation } from "../read/skipped.ts"
import { asPossible, never, type RegisterHistory, truncateAt } from "./access.ts"

/** The skipped operations that may have changed a register. The part "register" is the only register of a history without keys. */
export const selectSkipped = (skipped: readonly SkippedOperation[], part: string): readonly SkippedOperation[] =>
  skipped.filter((one) => !isReading(one) && (part === "register" || (one.targets?.includes(part) ?? true)))

/** The pieces in which no skipped operation is open. Each allows at least as much as the whole history does. */
export function* splitAround(
  history: RegisterHistory,
  skipped: readonly SkippedOperation[],
): Iterable<RegisterHistory> {
  let from = 0
  for (const { request, answer } of skipped) {
    if (request > from) yield truncateAt(request, startAt(from, history))
    from = Math.max(from, answer)
  }
  if (from < never) yield startAt(from, history)
}

/** What follows a line, from an unknown value. A write that is open at that line may have taken effect before it. */
function startAt(line: number, history: RegisterHistory): RegisterHistory {
  if (line === 0) return history
  const all = history.all.flatMap((one) => {
    if (one.request > line) return one
    return one.answer > line && one.to !== undefined && one.effect !== "refused"
      ? asPossible(one, { answer: never })
      : []
  })
  return { initial: undefined, all }
}
