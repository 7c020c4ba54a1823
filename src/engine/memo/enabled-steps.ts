import type { Action, EnabledStep } from "../model.ts"
import { isEnabled, listEnabledSteps, staticStepsOf } from "../walk.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { IntList, sortFirst } from "./int-list.ts"
import { newQueryMemo } from "./query-memo.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { oneState } from "./row-reader.ts"
import { newRowView } from "./row-view.ts"
import type { StepNumbers } from "./step-numbers.ts"

/** Finds the enabled steps of one action. Random walks use it, since they try one action after another. */
export interface RowEnabledSteps {
  /** Writes the numbers of the enabled steps to `found`, in the order of choices, and returns how many there are. */
  find(row: Int32Array): number
  readonly found: IntList
  /** How many tree nodes are in memory. */
  weight(): number
  /** How often the model's own code ran. */
  evaluations(): number
}

export function newRowEnabledSteps<S extends object>(
  definition: Action<S>,
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  steps: StepNumbers<S>,
): RowEnabledSteps {
  const state = newRowView(catalogue, recorder, oneState)
  const { choices } = definition
  /** The steps of a fixed list of choices, each with its own query. Null if the choices depend on the state. */
  const fixed = typeof choices === "function" ? null : staticStepsOf(definition, choices)
  /** By answer: the numbers of the enabled steps. */
  const lists: (readonly number[])[] = fixed === null ? [[]] : [[], ...fixed.map((step) => [steps.numberOf(step)])]
  const answers = new Map<string, number>()
  const found = new IntList()

  /** The single query for choices that depend on the state. Each distinct list of enabled steps is one answer. */
  function answerForAll(): number {
    const numbers = listEnabledSteps([definition], state()).map((step) => steps.numberOf(step))
    if (numbers.length === 0) return 0
    const text = numbers.join()
    const known = answers.get(text)
    if (known !== undefined) return known
    const answer = lists.length
    lists.push(numbers)
    answers.set(text, answer)
    return answer
  }

  const memo = newQueryMemo(catalogue, recorder, {
    count: fixed?.length ?? 1,
    nameOf: () => `action ${definition.name}`,
    answer: (query) => {
      if (fixed === null) return answerForAll()
      return isEnabled(state(), fixed[query] as EnabledStep<S>) ? query + 1 : 0
    },
    slotOf: (position) => position,
    codec: null,
  })

  return {
    find(row) {
      const count = memo.lookUp(row)
      found.length = 0
      if (count === 0) return 0
      if (count > 1) sortFirst(memo.answers, count, (answer) => answer)
      for (let i = 0; i < count; i += 1)
        for (const number of lists[memo.answers[i] as number] as readonly number[]) found.add(number)
      return found.length
    },
    found,
    weight: () => memo.counts.nodes,
    evaluations: () => memo.counts.evaluations,
  }
}
