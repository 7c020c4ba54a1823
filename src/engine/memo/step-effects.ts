import type { EnabledStep } from "../model.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { IntList } from "./int-list.ts"
import { newQueryMemo, type QueryMemo } from "./query-memo.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import type { StepNumbers } from "./step-numbers.ts"
import { newStepRunner } from "./step-runner.ts"

/** Finds what a single step writes. Random walks use it, since they take only one of the enabled steps. */
export interface StepEffects {
  /** Finds what a step writes to a row in which it is enabled: `written` holds it between `from` and `to`. */
  find(row: Int32Array, step: number): void
  from: number
  to: number
  /** Pairs of a component and the number of its new value. */
  readonly written: IntList
  /** How many numbers and tree nodes are in memory. */
  weight(): number
  /** How often the model's own code ran. */
  evaluations(): number
}

export function newStepEffects<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  { list }: StepNumbers<S>,
): StepEffects {
  const runner = newStepRunner(catalogue, recorder)
  const written = new IntList()
  /** By answer: where its part of `written` begins. */
  const begins = new IntList()
  const answers = new Map<string, number>()
  /** By step. */
  const memos: (QueryMemo | undefined)[] = []
  // Answers begin at 1, because the memo treats 0 as no answer. So even a step that writes nothing has one.
  begins.push(0, 0)

  function answerFor(step: EnabledStep<S>): number {
    const writes = runner.run(step)
    const text = writes.join()
    const known = answers.get(text)
    if (known !== undefined) return known
    written.push(...writes)
    const answer = begins.length - 1
    begins.add(written.length)
    answers.set(text, answer)
    return answer
  }

  function newMemoOf(step: number): QueryMemo {
    const memo = newQueryMemo(catalogue, recorder, {
      count: 1,
      nameOf: () => `action ${list[step]?.action}`,
      answer: () => answerFor(list[step] as EnabledStep<S>),
      slotOf: (position) => position,
      codec: null,
    })
    memos[step] = memo
    return memo
  }

  const effects: StepEffects = {
    from: 0,
    to: 0,
    written,
    find(row, step) {
      const memo = memos[step] ?? newMemoOf(step)
      memo.lookUp(row)
      const answer = memo.answers[0] as number
      effects.from = begins.all[answer] as number
      effects.to = begins.all[answer + 1] as number
    },
    weight: () => memos.reduce((sum, memo) => sum + (memo?.counts.nodes ?? 0), written.length + runner.weight()),
    evaluations: () => memos.reduce((sum, memo) => sum + (memo?.counts.evaluations ?? 0), 0),
  }
  return effects
}
