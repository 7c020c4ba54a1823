// A model with `components` gets the same views in every state. Code that remembers an answer by such a view, as with a WeakMap, gives
// that answer in other states too. Such code can be detected, because it reads less of a view that it has met before than of a new one.

import { QuorateError } from "../../../support/errors.ts"
import type { ComponentValues } from "../../memo/catalogue.ts"
import { newReadRecorder } from "../../memo/read-recorder.ts"
import type { RowModel } from "../../memo/row-model.ts"
import { oneState } from "../../memo/row-reader.ts"
import { newRowView } from "../../memo/row-view.ts"
import type { Always } from "../../property.ts"
import { locateViolation } from "../../property-checker.ts"
import { ViewLender } from "../../view-lender.ts"
import { listEnabledSteps } from "../../walk.ts"

/** Makes a check that fails with BAD_MODEL, naming the place, where a guard or a property keeps a view of a row. */
export function newKeptViewCheck<S extends object>(
  { model, catalogue, recorder: { lender } }: RowModel<S>,
  stateTests: readonly Always<S>[],
): (row: Int32Array) => void {
  // Without `components`, each call gets new views, so such a cache does no harm.
  if (lender.isOn) return () => {}
  const users: readonly (readonly [name: string, use: (state: S) => unknown])[] = [
    ...stateTests.map(
      (test) => [`property ${test.name}`, (state: S) => locateViolation(test, () => test.broken(state))] as const,
    ),
    ...model.actions.map(
      (action) => [`action ${action.name}`, (state: S) => listEnabledSteps([action], state)] as const,
    ),
  ]

  const recorder = newReadRecorder(new ViewLender(true))
  // The usual recorder lists each slot once. This one lists every read, so that a skipped read shows.
  recorder.recordRead = (slot) => recorder.read.push(slot)
  const view = newRowView(catalogue, recorder, oneState)

  /** The slots that some code reads, as often as it reads them: of new views, and then of the same ones again. */
  const listReadsTwice = (row: Int32Array, use: (state: S) => unknown) =>
    recorder.lender.call(() =>
      [1, 2].map(() => {
        recorder.begin(row)
        use(view())
        return recorder.read
      }),
    ) as [number[], number[]]

  return (row) => {
    for (const [name, use] of users) {
      // This first call fills any cache that is keyed by a whole value and not by a view. Such a cache is correct.
      listReadsTwice(row, use)
      const [all, known] = listReadsTwice(row, use)
      if (known.length >= all.length) continue
      const skipped = all.find((slot, at) => slot !== known[at]) as number
      const { path } = (catalogue.slots[skipped] as ComponentValues).place
      throw new QuorateError(
        "BAD_MODEL",
        `model ${model.name}: ${name} remembers a result by the identity of ${path[0]} or of the state, as a WeakMap does. With components, these are the same objects in all states. Remove the cache, or components`,
      )
    }
  }
}
