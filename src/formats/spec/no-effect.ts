import { canSpend, type Model } from "../../engine/index.ts"
import { type DataPath, formatPath } from "../../support/problem.ts"
import { keysAt, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { findUnmetCondition } from "./conditions.ts"
import type { System } from "./system.ts"

/** Names each budget and rule that a user has asked for, and that cannot change a run of this model. */
export function notesOnNoEffect(
  system: System,
  config: unknown,
  model: Model<object>,
  isChosen: (path: DataPath) => boolean,
): readonly string[] {
  const shape = shapeOf(system.config)
  const chosenIn = (part: DataPath): DataPath[] =>
    keysAt(shape, part)
      .map((key) => [...part, key])
      .filter(isChosen)
  const rules = (system.rulesAt ?? [])
    .flatMap(chosenIn)
    .filter((path) => partAt(config, path) !== (shapesAt(shape, path)[0]?.default ?? false))
  const budgets = chosenIn(["budgets"]).filter((path) => Number(partAt(config, path)) > 0)
  const idle = [
    ...rules.map((path) => ({ path, why: findUnmetCondition(system, config, path) })),
    ...budgets.map((path) => ({
      path,
      why: explainUnspendable(model, String(path.at(-1)), findUnmetCondition(system, config, path)),
    })),
  ].filter(({ why }) => why !== undefined)
  return [...new Set(idle.map(({ why }) => why))].map(
    (why) => `No effect ${why}: ${idle.flatMap((one) => (one.why === why ? [formatPath(one.path)] : [])).join(", ")}`,
  )
}

/** Why no step can spend a budget. A model whose actions declare no budgets spends them in its own way. */
function explainUnspendable(model: Model<object>, budget: string, unmet: string | undefined): string | undefined {
  if (canSpend(model, budget) || model.actions.every(({ spends }) => spends === undefined)) return unmet
  return unmet ?? "here, because no action of this model can spend it"
}
