// The cache for the stages of an effect (../stages.ts), such as single message deliveries. step-runner.ts uses it. Each
// stage with its choice has a decision tree, from the components that it read to what it returned and wrote.

import { toCanonicalJson } from "../data.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { DecisionTree } from "./decision-tree.ts"
import type { RowWrites } from "./effect-runner.ts"
import type { StatePlace } from "./place.ts"
import { NotDeterministicError } from "./queries.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { newStableRun, type StableRun } from "./stable-run.ts"

/** What a stage has returned and written. */
export interface StageResult {
  readonly value: unknown
  readonly writes: RowWrites
}

interface MemoizedStage extends StageResult {
  /** The records whose names the stage has listed. */
  readonly listed: readonly StatePlace[]
}

/** Beyond this weight, which is about 40 MB, all answers are dropped. */
const weightMax = 500_000
/** A weight of 1 is about 80 bytes. */
const nodesPerWeight = 8
const answerWeight = 3

/**
 * Memoizes stages by the components that they read. Unlike a `QueryMemo`, it also says what a known answer has read, because the
 * whole effect depends on that.
 */
export class StageMemo {
  readonly #recorder: ReadRecorder
  /** By function, then by the text of the choice. */
  readonly #queries = new Map<object, Map<string, number>>()
  readonly #texts = new WeakMap<object, string>()
  /** By query. */
  readonly #trees: DecisionTree[] = []
  /** Includes the nodes of forgotten trees. */
  #nodeCount = 0
  #answers: MemoizedStage[] = []
  /** By record: the queries that have listed its names. */
  readonly #listers = new Map<StatePlace, Set<number>>()
  readonly #runUntilStable: StableRun

  /** `recorder` notes what the stages read. */
  constructor(catalogue: Pick<ComponentCatalogue<object>, "onChange">, recorder: ReadRecorder) {
    this.#recorder = recorder
    this.#runUntilStable = newStableRun(catalogue, recorder)
    catalogue.onChange((place, what) => {
      if (what !== "component") return
      for (const query of this.#listers.get(place) ?? []) this.#trees[query]?.clear()
      this.#listers.delete(place)
    })
  }

  get weight(): number {
    return Math.ceil(this.#nodeCount / nodesPerWeight) + answerWeight * this.#answers.length
  }

  queryOf(stage: object, choice: unknown): number {
    const byChoice = this.#queries.get(stage) ?? new Map<string, number>()
    const text = this.#textOf(choice)
    const known = byChoice.get(text)
    if (known !== undefined) return known
    this.#queries.set(stage, byChoice.set(text, this.#trees.length))
    this.#trees.push(new DecisionTree())
    return this.#trees.length - 1
  }

  /** The answer for a row. `run` finds it where none is known. `onRead` receives the slots that it depends on, in order. */
  answer(query: number, row: Int32Array, run: () => StageResult, onRead: (slot: number) => void): MemoizedStage {
    const tree = this.#trees[query] as DecisionTree
    const known = tree.find(row, onRead)
    if (known !== undefined) return this.#answers[known] as MemoizedStage
    const answer = this.#evaluate(row, run)
    const { read } = this.#recorder
    for (const slot of read) onRead(slot)
    if (this.weight > weightMax) this.#clear()
    this.#answers.push(answer)
    const sizeBefore = tree.size
    const numbers = read.map((slot) => row[slot] ?? 0)
    if (!tree.insert(read, numbers, this.#answers.length - 1)) throw new NotDeterministicError(query)
    this.#nodeCount += tree.size - sizeBefore
    for (const place of answer.listed) this.#listers.set(place, (this.#listers.get(place) ?? new Set()).add(query))
    return answer
  }

  #evaluate(row: Int32Array, run: () => StageResult): MemoizedStage {
    try {
      const { value, writes } = this.#runUntilStable(row, run)
      return { value, writes, listed: [...this.#recorder.listed] }
    } finally {
      this.#recorder.end()
    }
  }

  #textOf(choice: unknown): string {
    if (choice === null) return "null"
    if (typeof choice !== "object") return JSON.stringify(choice)
    const known = this.#texts.get(choice)
    if (known !== undefined) return known
    const text = toCanonicalJson(choice)
    this.#texts.set(choice, text)
    return text
  }

  #clear(): void {
    for (const tree of this.#trees) tree.clear()
    this.#nodeCount = 0
    this.#answers = []
  }
}
