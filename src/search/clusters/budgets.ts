import { type Chance, hashName, weightOfBudget } from "../../engine/index.ts"
import type { System } from "../../formats/spec/system.ts"
import { type BuiltCluster, findSpendableBudgets } from "./build.ts"

export type BudgetCounts = Readonly<Record<string, number>>

/** Small sets of budgets to try, before it seems that fewer faults bring no other property. */
const triesMax = 6

/**
 * Some properties hold only while few things fail, such as that writes go on. Draws one that the budgets of a cluster rule out, and
 * returns as many of those budgets as it allows. Undefined if there seems to be no such property.
 */
export function drawFewerFaults(system: System, cluster: BuiltCluster, chance: Chance): BudgetCounts | undefined {
  const config = cluster.config as { readonly budgets: BudgetCounts }
  const none = Object.fromEntries(Object.keys(config.budgets).map((name) => [name, 0]))
  const kinds = Object.entries(findSpendableBudgets(cluster)).map(([name, times]) => ({
    name,
    times,
    hash: hashName(name),
  }))
  const drawOrder = () => chance.shuffled(kinds, ({ times }) => weightOfBudget(times) ** 2)
  const gainedWith = (budgets: BudgetCounts): readonly string[] =>
    system
      .properties({ ...config, budgets: { ...none, ...budgets } })
      .filter(({ name, kind }) => kind !== "sometimes" && cluster.properties.every((one) => one.name !== name))
      .map(({ name }) => name)

  for (let tries = 0; tries < triesMax; tries += 1) {
    const few: BudgetCounts = Object.fromEntries(
      drawOrder()
        .slice(0, 2)
        .map(({ name }) => [name, 1]),
    )
    const gained = gainedWith(few)
    if (gained.length === 0) continue
    const property = chance.pick(gained)
    const tryRaise = (budgets: BudgetCounts, name: string, times: number): BudgetCounts | undefined =>
      gainedWith({ ...budgets, [name]: times }).includes(property) ? { ...budgets, [name]: times } : undefined
    let allowed = few
    for (const { name, times } of drawOrder())
      allowed = tryRaise(allowed, name, times) ?? tryRaise(allowed, name, 1) ?? allowed
    return allowed
  }
  return undefined
}
