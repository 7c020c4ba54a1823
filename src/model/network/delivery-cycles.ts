/**
 * The fallback for `prompt` when the deliveries within one step do not end, as when a follower retries each time that
 * it is rejected. The step must still end, in a state that does not depend on how long the cycle has run.
 */
import { toCanonicalJson } from "../../engine/data.ts"
import { invariant } from "../../support/errors.ts"

/** A message, or another step of the protocol, that can be delivered now. */
export interface PromptDelivery {
  /** Its position in the order of all possible deliveries. */
  readonly place: number
  take(): void
}

/** The first delivery after a position, or the very first if there is none. */
type FindNextDelivery = (place: number) => PromptDelivery | undefined

/** If neither an end nor a repeated state has come after so many deliveries, none will. */
const deliveriesMax = 10_000

/**
 * Delivers in turn, so that messages that go round in circles do not block others. It stops when nothing is left, or
 * when a state repeats. In that case more deliveries would lead to nothing new: the messages stay where they are, and
 * other steps may end the cycle. It always stops at the same state of a cycle, however the cycle was entered.
 */
export function deliverInTurn(draft: object, findNext: FindNextDelivery): void {
  const turns = newTurns(findNext)
  const cycleLength = findCycleLength(draft, turns)
  if (cycleLength === 0) return
  // Go round the cycle once to find the state with the smallest JSON text, and then continue to that state.
  let least = toCanonicalJson(draft)
  for (let count = 0; count < cycleLength; count += 1) {
    turns.deliver()
    const now = toCanonicalJson(draft)
    if (now < least) least = now
  }
  while (toCanonicalJson(draft) !== least) turns.deliver()
}

interface Turns {
  /** The position of the last delivery. */
  last(): number
  /** Makes the next delivery after that. Returns false if there is none. */
  deliver(): boolean
}

function newTurns(findNext: FindNextDelivery): Turns {
  let last = -1
  return {
    last: () => last,
    deliver() {
      const next = findNext(last)
      if (next === undefined) return false
      next.take()
      last = next.place
      return true
    },
  }
}

/**
 * Delivers until a state repeats at the same turn, and returns the length of that cycle, or 0 if nothing is left to
 * deliver (Brent's method).
 */
function findCycleLength(draft: object, turns: Turns): number {
  const stateAtTurn = () => `${turns.last()} ${toCanonicalJson(draft)}`
  let mark = stateAtTurn()
  let since = 0
  let limit = 1
  for (let count = 0; count < deliveriesMax; count += 1) {
    if (!turns.deliver()) return 0
    since += 1
    const now = stateAtTurn()
    if (now === mark) return since
    if (since === limit) {
      mark = now
      since = 0
      limit *= 2
    }
  }
  invariant(false, "prompt deliveries never come to an end")
}
