/** Shows that a comparison can fail: with any rule that the real code does not follow, the model must differ from it. */

import { sameData } from "../../src/engine/data.ts"
import type { Step } from "../../src/engine/index.ts"
import { ruleChoices } from "../../src/formats/spec/choices.ts"
import type { System } from "../../src/formats/spec/system.ts"
import { type Counterpart, compareSteps, type Difference, followAndHeal } from "./runner.ts"

/** An older, unreleased or wrong value of a rule choice. */
export interface OtherRule {
  /** The key of the configuration that has the choice, such as `kafka`. */
  readonly group: string
  readonly name: string
  readonly value: string
  readonly label: string
}

export const listOtherRules = (system: System): readonly OtherRule[] =>
  ruleChoices(system).flatMap(({ path: [group, name], labels = {} }) =>
    Object.entries(labels)
      .filter(([, label]) => label !== "current" && label !== "setting")
      .map(([value, label]) => ({ group: String(group), name: String(name), value, label })),
  )

/** The same steps for a model with the rule, and for one without it. */
export interface Trial<S extends object> {
  /** The name of a trace, or that of a configuration with the number of its run. */
  readonly source: string
  readonly steps: readonly Step[]
  readonly changed: Counterpart<S>
  readonly current: Counterpart<S>
}

/**
 * Returns the first run that differs with the rule, and not without it. A run on which the rule has no effect in the model is not
 * sent to the real code, which would take ten times as long.
 */
export async function catchRule<S extends object>(
  trials: Iterable<Trial<S>>,
): Promise<(Difference & Pick<Trial<S>, "source">) | undefined> {
  for (const { source, steps, changed, current } of trials) {
    if (sameData(followAndHeal(changed, steps).states, followAndHeal(current, steps).states)) continue
    const difference = await compareSteps(changed, steps)
    if (difference !== undefined && (await compareSteps(current, difference.steps)) === undefined)
      return { ...difference, source }
  }
  return undefined
}
