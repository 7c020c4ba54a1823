import { type Chance, hashOf, weightOfBudget } from "../../../engine/index.ts"
import type { System } from "../../../formats/spec/system.ts"
import { type Subject, spendable } from "./subjects.ts"

export type Budgets = Readonly<Record<string, number>>

/** Small sets of budgets to try, before it seems that fewer faults bring no other property. */
const triesMax = 6

/**
 * Some properties hold only while few things fail, such as that writes go on. Draws one that the budgets of a subject rule out, and
 * returns as many of those budgets as it allows. Undefined if there seems to be no such property.
 */
export function fewerFaults(system: System, subject: Subject, chance: Chance): Budgets | undefined {
  const config = subject.config as { readonly budgets: Budgets }
  const none = Object.fromEntries(Object.keys(config.budgets).map((name) => [name, 0]))
  const kinds = Object.entries(spendable(subject)).map(([name, times]) => ({ name, times, hash: hashOf(name) }))
  const drawOrder = () => chance.shuffled(kinds, ({ times }) => weightOfBudget(times) ** 2)
  const gainedWith = (budgets: Budgets): readonly string[] =>
    system
      .properties({ ...config, budgets: { ...none, ...budgets } })
      .filter(({ name, kind }) => kind !== "sometimes" && subject.properties.every((one) => one.name !== name))
      .map(({ name }) => name)

  for (let tries = 0; tries < triesMax; tries += 1) {
    const few: Budgets = Object.fromEntries(
      drawOrder()
        .slice(0, 2)
        .map(({ name }) => [name, 1]),
    )
    const gained = gainedWith(few)
    if (gained.length === 0) continue
    const property = chance.pick(gained)
    const grown = (budgets: Budgets, name: string, times: number): Budgets | undefined =>
      gainedWith({ ...budgets, [name]: times }).includes(property) ? { ...budgets, [name]: times } : undefined
    let allowed = few
    for (const { name, times } of drawOrder())
      allowed = grown(allowed, name, times) ?? grown(allowed, name, 1) ?? allowed
    return allowed
  }
  return undefined
}
