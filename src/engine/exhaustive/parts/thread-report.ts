import type { RowModel } from "../../memo/row-model.ts"
import { reportFields, type SharedBoard, sumFields } from "./shared-board.ts"

/** Writes the figures and findings of one thread to the board. */
export class ThreadReport {
  readonly #board: SharedBoard
  readonly #me: number
  readonly #counts: Float64Array
  readonly #actions: number
  readonly #properties: number

  constructor(board: SharedBoard, me: number, actions: number) {
    this.#board = board
    this.#me = me
    this.#counts = board.counts[me] as Float64Array
    this.#actions = actions
    this.#properties = board.findings.length / 2 / board.threads
  }

  /** The value that this thread reported last. */
  get(what: Exclude<keyof typeof reportFields, "words">): number {
    return this.#board.reports[this.#me * reportFields.words + reportFields[what]] as number
  }

  set(what: Exclude<keyof typeof reportFields, "words">, value: number): void {
    this.#board.reports[this.#me * reportFields.words + reportFields[what]] = value
  }

  /** Counts how often an action was taken. */
  countAction(action: number, more: number): void {
    this.#counts[action] = (this.#counts[action] as number) + more
  }

  /** Adds to one of the sums after the counts. */
  addToSum(what: Exclude<keyof typeof sumFields, "words">, more: number): void {
    this.countAction(this.#actions + sumFields[what], more)
  }

  /**
   * Keeps the earliest transition that breaks a property or reaches a goal. Properties are numbered: first those of
   * states, then those of steps, then deadlock.
   */
  reportFinding(property: number, parent: number, ordinal: number): void {
    const { findings } = this.#board
    const at = (this.#me * this.#properties + property) * 2
    if (isBefore(findings[at] as number, findings[at + 1] as number, parent, ordinal)) return
    findings[at] = parent
    findings[at + 1] = ordinal
  }

  /** Checks a state that was reached by this transition. */
  checkState<S extends object>({ stateChecker }: RowModel<S>, row: Int32Array, parent: number, ordinal: number): void {
    const count = (stateChecker.bypass ?? stateChecker).lookUp(row)
    for (let i = 0; i < count; i += 1) this.reportFinding((stateChecker.answers[i] as number) - 1, parent, ordinal)
  }

  /** Reports the work of this thread so far, the states that it has stored, and their bytes. */
  setTotals<S extends object>(rowModel: RowModel<S>, states: number, bytes: number): void {
    this.set("evaluations", rowModel.transitions.memo.counts.evaluations)
    this.set("lookUps", rowModel.transitions.memo.counts.lookUps)
    this.set("states", states)
    this.set("kilobytes", Math.ceil((bytes + rowModel.bytes()) / 1_024))
  }

  /** Whether any thread has reported the property for a transition of a state before the number `end`. */
  isFoundBefore(property: number, end: number): boolean {
    const { findings, threads } = this.#board
    for (let thread = 0; thread < threads; thread += 1)
      if ((findings[(thread * this.#properties + property) * 2] as number) < end) return true
    return false
  }
}

/** Whether the first transition comes before the second: by the parent's number, then by the ordinal. */
export function isBefore(parent: number, ordinal: number, otherParent: number, otherOrdinal: number): boolean {
  return parent < otherParent || (parent === otherParent && ordinal < otherOrdinal)
}
