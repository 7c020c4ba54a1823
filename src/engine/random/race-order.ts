import { isObject } from "../data.ts"
import type { Chance } from "./chance.ts"
import type { Walk } from "./walk.ts"

const priorities = 1_000_000

/**
 * The order of the protocol's steps in one run. Each step draws a priority and keeps it until it has run, as in partial order
 * sampling (Yuan et al., 2018). So any step can overtake any other. In half of the runs the processes also take turns, which keeps
 * rivals level with each other.
 */
export class RaceOrder<S> {
  readonly #walk: Walk<S>
  readonly #chance: Chance
  readonly #takesTurns: boolean
  readonly #priorities = new Map<number, number>()
  readonly #lastTurns = new Map<unknown, number>()
  #turn = 0

  constructor(walk: Walk<S>, chance: Chance) {
    this.#walk = walk
    this.#chance = chance
    this.#takesTurns = chance.happens(0.5)
  }

  /** Of the steps that change the state, the one to take now. The share `slow` of all priorities is too low to run. */
  next(steps: readonly number[], slow: number): number | undefined {
    const first = steps
      .map((step) => ({
        step,
        priority: this.#priorityOf(step),
        turn: this.#lastTurns.get(this.#processOf(step)) ?? 0,
      }))
      .filter(({ priority }) => priority >= slow * priorities)
      .sort((a, b) => a.turn - b.turn || b.priority - a.priority)
      .find(({ step }) => this.#walk.changes(step))
    if (first === undefined) return undefined
    this.#priorities.delete(first.step)
    if (this.#takesTurns) {
      this.#turn += 1
      this.#lastTurns.set(this.#processOf(first.step), this.#turn)
    }
    return first.step
  }

  #priorityOf(step: number): number {
    const priority = this.#priorities.get(step) ?? this.#chance.below(priorities)
    this.#priorities.set(step, priority)
    return priority
  }

  /** See `ActionDefinition.choices`. With another first field, runs are as valid, but processes take no exact turns. */
  #processOf(step: number): unknown {
    const { choice } = this.#walk.stepOf(step)
    const first: unknown = isObject(choice) ? Object.values(choice)[0] : choice
    return isObject(first) ? undefined : first
  }
}
