// The helpers with which the strategies of events, races and chains pick a step in the current state. Actions and steps
// are numbers here, as the walk gives them.

import { sameData } from "../../data.ts"
import type { Action, Step } from "../../model.ts"
import type { HealingCheck } from "../../property-checker.ts"
import { isEnabled, take } from "../../walk.ts"
import type { ModelWalk } from "../walk/walk.ts"
import { type Chance, newChance } from "./chance.ts"
import { type ActionRoles, classifyActions, type RunFocus } from "./event-kinds.ts"
import { type NoteTried, newNoteTried, type OnTried, type RandomSource } from "./picker.ts"

/** Draws to find a step that disables another. They are few, because each one runs an effect. */
const conflictTriesMax = 6

/** The steps of a run, one by one. The walk takes each before the next one is drawn. */
export type StepGenerator = Generator<number, undefined>

/** What a run of events or races begins with. */
export interface EventRunStart<S> {
  readonly actions: readonly Action<S>[]
  readonly random: RandomSource
  readonly onTried: OnTried<S>
  readonly endings: readonly HealingCheck<S>[]
  readonly focus: RunFocus
}

/** Finds and draws the steps that are possible in the present state of a walk. */
export class StepChooser<S extends object> {
  readonly walk: ModelWalk<S>
  readonly roles: ActionRoles
  readonly chance: Chance
  readonly #noteTried: NoteTried
  readonly #endings: readonly HealingCheck<S>[]

  constructor(walk: ModelWalk<S>, { actions, random, onTried, endings }: EventRunStart<S>) {
    this.walk = walk
    this.roles = classifyActions(actions, walk)
    this.chance = newChance(random)
    this.#noteTried = newNoteTried(actions, onTried)
    this.#endings = endings
  }

  many(action: number): number {
    const many = this.walk.many(action)
    this.#noteTried(action, many)
    return many
  }

  isPossible(actions: readonly number[]): boolean {
    return actions.some((action) => this.many(action) > 0)
  }

  /** The possible steps of the protocol. */
  pending(actions = this.roles.protocol): readonly number[] {
    const steps: number[] = []
    for (const { number } of actions)
      for (let index = 0, many = this.many(number); index < many; index += 1) steps.push(this.walk.one(number, index))
    return steps
  }

  /** Draws a step. One of the actions must be possible. */
  stepOf(actions: readonly number[]): number {
    const action = this.chance.pick(actions.filter((one) => this.many(one) > 0))
    return this.walk.one(action, this.chance.below(this.many(action)))
  }

  /** This step if it is possible, or else another one of its action. */
  stepLike({ action, choice }: Step): number | undefined {
    const steps = [...this.walk.all(({ name }) => name === action)]
    return steps.find((step) => sameData(this.walk.stepOf(step).choice, choice)) ?? steps[0]
  }

  /** Draws a step, and prefers one that disables one of `others`, such as a network partition that blocks a pending message. */
  stepAgainst(actions: readonly number[], others: readonly number[]): number {
    const { walk } = this
    const tried = new Set<number>()
    for (let left = others.length > 0 ? conflictTriesMax : 0; left > 0; left -= 1) {
      const step = this.stepOf(actions)
      if (tried.has(step)) continue
      tried.add(step)
      const after = take(walk.state(), walk.stepOf(step))
      if (others.some((one) => !isEnabled(after, walk.stepOf(one)))) return step
    }
    return this.stepOf(actions)
  }

  /** A request of the usual work, with some probability. Most faults do harm only to work before or after them. */
  load(probability: number): number | undefined {
    const actions = this.roles.load?.actions ?? []
    return this.chance.happens(probability) && this.isPossible(actions) ? this.stepOf(actions) : undefined
  }

  /**
   * Whether a liveness property is false now, although it has no repair to wait for. Call it when the protocol is at
   * rest. A run ends in such a state, because later events may repair by chance what would not heal on its own.
   */
  isUnhealed(): boolean {
    const due = this.#endings.filter(({ faultsStay }) => faultsStay === true || !this.isPossible(this.roles.repairs))
    return due.some((ending) => ending.ofResting(this.walk.state()) !== null)
  }
}
