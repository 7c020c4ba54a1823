// Injects message delays into a random run. A hold is a pattern of steps that must wait, such as all fetches of broker
// 2, while the rest of the protocol continues. events.ts and retime.ts ask before each protocol step whether it is
// held.

import type { Step } from "../../model.ts"
import type { NamedAction } from "./by-name.ts"
import type { Chance } from "./chance.ts"

/** Selects steps that wait: those of an action, those whose choice has a value such as `broker: 2`, or those with both. */
export interface Hold {
  readonly action: string | null
  readonly key: string | null
  readonly value?: unknown
}

/** A few holds at a time leave the rest of the protocol running. */
const holdsMax = 3

/** One value of each list is picked at random, so that some runs have no delays and others many. */
const ranges = {
  holdByDepth: [0, 0, 0, 0, 0.5, 0.8],
  stepsBeforeHold: [3, 6, 12],
  heldActionShare: [0, 0.1, 0.2, 0.3],
  interruptedActionShare: [0, 0.05, 0.15, 0.3],
}

const probabilities = {
  /** For each step of a selected action. Below 1, so that its later steps get a turn too. */
  hold: 0.4,
  interrupt: 0.5,
  /** The scope of a hold: a slow message type, a slow process, or everything with one field value. */
  wholeAction: 0.35,
  firstKey: 0.6,
  anyAction: 0.15,
} as const

/**
 * Where a run of events departs from the default order: the steps that it holds back, and those after which the next event comes at
 * once. A run draws these places in one of two ways. By action, a rare step gets as much attention as a frequent one. By depth,
 * a chain of the same few messages is cut at any link.
 */
export class StepDelays {
  readonly #chance: Chance
  #holds: Hold[] = []
  readonly #mayBeHeld: Set<number>
  readonly #mayBeInterrupted: Set<number>
  /** The probability that an event is followed by a hold. 0 in a run that chooses its holds by action. */
  #byDepth: number
  /** How many more steps pass before that hold begins. Negative if none is planned. */
  #stepsToHold = -1

  constructor(actions: readonly NamedAction[], chance: Chance) {
    this.#chance = chance
    this.#byDepth = chance.pick(ranges.holdByDepth)
    const some = (shares: readonly number[]): Set<number> => {
      const share = this.#byDepth > 0 ? 0 : chance.pick(shares)
      return new Set(chance.some(actions, share).map(({ number }) => number))
    }
    this.#mayBeHeld = some(ranges.heldActionShare)
    this.#mayBeInterrupted = some(ranges.interruptedActionShare)
  }

  isHeld(step: Step): boolean {
    return this.#holds.some((hold) => isHeldBy(hold, step))
  }

  holdsAny(): boolean {
    return this.#holds.length > 0
  }

  /** Decides whether one of the steps after this event is held. Each existing hold makes that less likely. */
  afterEvent(): void {
    const chance = this.#chance
    const isDue = chance.happens(this.#byDepth / (1 + this.#holds.length))
    this.#stepsToHold = isDue ? chance.below(chance.pick(ranges.stepsBeforeHold)) : -1
  }

  /** Decides whether a step that is about to happen is held from now on, with others like it. So every hold has an effect. */
  holds(action: number, step: Step): boolean {
    const isDue = this.#stepsToHold === 0 || (this.#mayBeHeld.has(action) && this.#chance.happens(probabilities.hold))
    this.#stepsToHold -= 1
    if (!isDue || this.#holds.length >= holdsMax) return false
    this.#holds.push(drawHold(step, this.#chance))
    return true
  }

  /** Decides whether the next event comes right after a step of this action. */
  interrupts(action: number): boolean {
    return this.#mayBeInterrupted.has(action) && this.#chance.happens(probabilities.interrupt)
  }

  releaseOne(): undefined {
    this.#holds.splice(this.#chance.below(this.#holds.length), 1)
  }

  /** Releases everything, and delays nothing more. */
  end(): void {
    this.#holds = []
    this.#mayBeHeld.clear()
    this.#mayBeInterrupted.clear()
    this.#stepsToHold = -1
  }
}

export const isHeldBy = ({ action, key, value }: Hold, step: Step): boolean =>
  (action === null || action === step.action) && (key === null || fieldsOf(step)[key] === value)

const fieldsOf = ({ choice }: Step): Readonly<Record<string, unknown>> =>
  typeof choice === "object" && choice !== null ? (choice as Record<string, unknown>) : { choice }

/** The first key of a choice most often names the process that acts. */
export function drawHold(step: Step, chance: Chance): Hold {
  const fields = fieldsOf(step)
  const keys = Object.keys(fields).filter((key) => typeof fields[key] !== "object")
  if (keys.length === 0 || chance.happens(probabilities.wholeAction)) return { action: step.action, key: null }
  const key = chance.happens(probabilities.firstKey) ? (keys[0] as string) : chance.pick(keys)
  return { action: chance.happens(probabilities.anyAction) ? null : step.action, key, value: fields[key] }
}
