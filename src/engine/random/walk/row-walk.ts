import { afterAt, beforeAt, stepAt } from "../../memo/checkers.ts"
import type { RowEnabledSteps } from "../../memo/enabled-steps.ts"
import { hasCapacity, withCapacity } from "../../memo/row-capacity.ts"
import type { RowModel } from "../../memo/row-model.ts"
import type { Action, EnabledStep } from "../../model.ts"
import type { ModelWalk } from "./walk.ts"

/**
 * A walk over rows: the results of guards, effects and properties are looked up where they are known. It keeps one row, which
 * it changes in place, so a step costs little more than its look-ups.
 */
export class RowWalk<S extends object> implements ModelWalk<S> {
  low = 0
  high = 0
  isBroken = false
  readonly reached: string[] = []
  readonly #rowModel: RowModel<S>
  #row: Int32Array
  /**
   * The row that step properties read: the number of the step, and each component before and after it. `stepAt`,
   * `beforeAt` and `afterAt` give the positions. Between steps, both states are the present one.
   */
  #both: Int32Array
  /** By action: the state in which its steps were last found. States are counted over all runs. */
  readonly #foundAt: Float64Array
  /** Grows with each move, which outdates the enabled steps that were found before. */
  #now = 1

  constructor(rowModel: RowModel<S>) {
    this.#rowModel = rowModel
    this.#row = withCapacity(new Int32Array(0), rowModel.catalogue.slots.length)
    this.#both = new Int32Array(this.#row.length * beforeAt.times + 1)
    this.#foundAt = new Float64Array(rowModel.enabledSteps.length)
  }

  begin(): void {
    this.isBroken = false
    this.reached.length = 0
    this.#row.fill(0)
    this.#both.fill(0)
    this.low = 0
    this.high = 0
    this.#checkState()
    this.#now += 1
  }

  many(action: number): number {
    const steps = this.#rowModel.enabledSteps[action] as RowEnabledSteps
    if (this.#foundAt[action] !== this.#now) {
      this.#foundAt[action] = this.#now
      steps.find(this.#row)
      this.#widen()
    }
    return steps.found.length
  }

  one(action: number, index: number): number {
    return this.#rowModel.enabledSteps[action]?.found.all[index] as number
  }

  *all(isWanted: (definition: Action<S>) => boolean): Iterable<number> {
    for (const [action, definition] of this.#rowModel.model.actions.entries()) {
      if (!isWanted(definition)) continue
      const many = this.many(action)
      for (let index = 0; index < many; index += 1) yield this.one(action, index)
    }
  }

  stepOf(number: number): EnabledStep<S> {
    return this.#rowModel.transitions.steps.list[number] as EnabledStep<S>
  }

  changes(step: number): boolean {
    const { effects } = this.#rowModel
    effects.find(this.#row, step)
    const { written, from, to } = effects
    // Between `from` and `to`, `written` has pairs of a slot (an index in the row) and the number of its new value.
    for (let at = from; at < to; at += 2) if (this.#row[written.all[at] as number] !== written.all[at + 1]) return true
    return false
  }

  state(): S {
    return this.#rowModel.stateOf(this.#row)
  }

  take(step: number): void {
    this.isBroken = false
    this.reached.length = 0
    this.#write(step)
    this.#checkState()
  }

  mark(): () => void {
    const row = this.#row.slice()
    const both = this.#both.slice()
    const { low, high } = this
    return () => {
      this.#row.fill(0).set(row)
      this.#both.fill(0).set(both)
      Object.assign(this, { low, high, isBroken: false })
      this.#now += 1
    }
  }

  /** Writes what a step changes into the row. Checks the step while the states before and after it are both there. */
  #write(step: number): void {
    const { effects } = this.#rowModel
    effects.find(this.#row, step)
    const { written, from: begin, to: end } = effects
    const { slots } = this.#rowModel.catalogue
    const isJudged = this.#rowModel.stepProperties.length > 0
    this.#widen()
    const row = this.#row
    const both = this.#both
    for (let at = begin; at < end; at += 2) {
      const slot = written.all[at] as number
      const number = written.all[at + 1] as number
      const old = row[slot] as number
      if (isJudged) both[slot * afterAt.times + afterAt.plus] = number
      if (number === old) continue
      const { low, high } = slots[slot] as (typeof slots)[number]
      this.low ^= (low[old] as number) ^ (low[number] as number)
      this.high ^= (high[old] as number) ^ (high[number] as number)
      row[slot] = number
    }
    if (isJudged) {
      both[stepAt] = step
      this.#checkStep()
      for (let at = begin; at < end; at += 2)
        both[(written.all[at] as number) * beforeAt.times + beforeAt.plus] = written.all[at + 1] as number
    }
    this.#now += 1
  }

  #checkState(): void {
    const { stateChecker, invariants } = this.#rowModel
    if (invariants.length > 0 && stateChecker.lookUp(this.#row) > 0) this.isBroken = true
  }

  #checkStep(): void {
    const { stepChecker, stepProperties } = this.#rowModel
    const count = stepChecker.memo.lookUp(this.#both)
    for (let i = 0; i < count; i += 1) {
      // An answer is the index, from 1, of a property that is violated or a goal that is reached.
      const property = stepProperties[(stepChecker.memo.answers[i] as number) - 1] as (typeof stepProperties)[number]
      if (property.kind === "sometimes") this.reached.push(property.name)
      else this.isBroken = true
    }
  }

  /** Makes room for components that the model's code has added. */
  #widen(): void {
    const slots = this.#rowModel.catalogue.slots.length
    if (hasCapacity(this.#row, slots)) return
    this.#row = withCapacity(this.#row, slots)
    this.#both = withCapacity(this.#both, this.#row.length * beforeAt.times + 1)
  }
}
