// Builds the runs of each slice once. The plans that a proposal tries share them too.

import { atPlace } from "../../incidents/read/position.ts"
import { cached } from "../../support/collections.ts"
import { SliceRuns } from "../runs/slice-runs.ts"
import type { Slice } from "../slices/slice.ts"
import { buildSliceModel, type SliceModel } from "../slices/slice-model.ts"
import type { ChangePlan } from "../steps/expand.ts"
import type { Failure } from "../steps/failures.ts"

export class SliceCache {
  readonly #models = new Map<string, SliceModel>()
  readonly #runs = new Map<string, SliceRuns>()

  /** All plans must have the same cluster. */
  runsOf(plan: ChangePlan, failures: readonly Failure[], slice: Slice): SliceRuns {
    const events = new Set(failures.flatMap(({ outage }) => outage.map(({ repair }) => repair.name)))
    return cached(this.#runs, JSON.stringify([slice, [...events], plan.addedVoters]), () =>
      atPlace(plan.cluster.file.document, ["plan"], () => {
        // A refused event may name the settings with which the model has it.
        for (let needs = {}; ;) {
          const runs = new SliceRuns(buildSliceModel(plan, failures, slice, this.#models, needs), slice)
          const more = { ...needs, ...runs.moments.at(-1)?.written.stuck?.refusal?.needs }
          if (Object.keys(more).length === Object.keys(needs).length) return runs
          needs = more
        }
      }),
    )
  }
}
