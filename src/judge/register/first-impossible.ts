import { type Accesses, knownAt } from "./access.ts"
import { type Decision, decide, lineOf } from "./decide.ts"

/** The first line after which no order is left. */
export interface Impossible {
  readonly line: number
  /** A history that has no order, and how that was found. */
  readonly history: Accesses
  readonly decision: Decision
}

/**
 * The search leaves refused writes out. But until its refusal arrives, such a write can explain an answer. Then the first
 * impossible line comes later, and at most as late as the last of these refusals.
 */
export function firstImpossible(history: Accesses, decision: Decision): Impossible {
  const line = lineOf(decision)
  const refusals = history.all.filter((one) => one.effect === "refused" && one.request < line && one.answer > line)
  const last = refusals.reduce((latest, { answer }) => Math.max(latest, answer), line)
  const lines = history.all
    .map(({ answer }) => answer)
    .filter((answer) => answer >= line && answer <= last)
    .sort((a, b) => a - b)
  let first: Impossible = { line: last, history, decision }
  // A binary search. It tries the first line first, which is nearly always the right one.
  for (let [low, high, middle] = [0, lines.length - 1, 0]; low < high; middle = (low + high) >> 1) {
    const known = knownAt(lines[middle] ?? last, history)
    const earlier = decide(known, decision.options.shouldStop)
    if (earlier.outcome === "impossible")
      [first, high] = [{ line: lines[middle] ?? last, history: known, decision: earlier }, middle]
    else low = middle + 1
  }
  return first
}
