import { toCanonicalJson } from "../data.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { type DecisionNode, newDecisionTrees } from "./decision-trees.ts"
import type { RowWrites } from "./edit.ts"
import type { StatePlace } from "./place.ts"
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

/** Beyond so many tree nodes, all answers are dropped. */
const nodesMax = 500_000

/**
 * Memoizes stages by the components that they read. Unlike a `QueryMemo`, it also says what a known answer has read, because the
 * whole effect depends on that.
 */
export class StageMemo {
  readonly #recorder: ReadRecorder
  /** By function, then by the text of the choice. */
  readonly #queries = new Map<object, Map<string, number>>()
  #queryCount = 0
  readonly #texts = new WeakMap<object, string>()
  #trees = newDecisionTrees()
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
      for (const query of this.#listers.get(place) ?? []) this.#trees.forget(query)
      this.#listers.delete(place)
    })
  }

  get nodes(): number {
    return this.#trees.size
  }

  queryOf(stage: object, choice: unknown): number {
    const byChoice = this.#queries.get(stage) ?? new Map<string, number>()
    const text = this.#textOf(choice)
    const known = byChoice.get(text)
    if (known !== undefined) return known
    this.#queries.set(stage, byChoice.set(text, this.#queryCount))
    return this.#queryCount++
  }

  /** The answer for a row. `run` finds it where none is known. `onRead` receives the slots that it depends on, in order. */
  answer(query: number, row: Int32Array, run: () => StageResult, onRead: (slot: number) => void): MemoizedStage {
    let next: DecisionNode | number | undefined = this.#trees.roots.get(query)
    for (; typeof next === "object"; next = next.get(row[next.position] ?? 0)) onRead(next.position)
    if (next !== undefined) return this.#answers[next] as MemoizedStage
    const answer = this.#evaluate(row, run)
    const { read } = this.#recorder
    for (const slot of read) onRead(slot)
    if (this.#trees.size > nodesMax) this.#clear()
    this.#answers.push(answer)
    this.#trees.insert(query, read, (slot) => row[slot] ?? 0, this.#answers.length - 1)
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
    if (typeof choice !== "object" || choice === null) return JSON.stringify(choice)
    const known = this.#texts.get(choice)
    if (known !== undefined) return known
    const text = toCanonicalJson(choice)
    this.#texts.set(choice, text)
    return text
  }

  #clear(): void {
    this.#trees = newDecisionTrees()
    this.#answers = []
  }
}
