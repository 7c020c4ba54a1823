import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import type { Action, Model } from "../../engine/index.ts"
import { buildVariants } from "./variants.ts"

/** A choice for an action that has none at the start. */
const anyChoice = {
  broker: 1,
  client: 1,
  server: 1,
  leader: 1,
  learner: 2,
  follower: 2,
  from: 1,
  to: 2,
  member: 1,
  producer: 1,
  result: "commit",
  consumer: "a",
  partition: "orders-0",
}

/** What a timeline says of a step that changes nothing. */
function wordsFor({ story, initial }: Model<object>, { name, choices }: Action<object>): readonly string[] {
  const [choice = anyChoice] = typeof choices === "function" ? choices(initial) : choices
  return (story?.happenings(initial, initial, { action: name, choice }, {}) ?? []).map(
    ({ who, does }) => `${who} ${does}`,
  )
}

test.each(systems.map((system) => [system.name, system] as const))("every action of %s has words", (_name, system) => {
  const models = buildVariants(system).map(({ model }) => model)
  const actions = models.flatMap((model) =>
    model.actions.map((one) => ({ name: one.name, words: wordsFor(model, one).join("; ") })),
  )
  const unsaid = actions.filter(({ words }) => words === "" || /undefined|NaN|[{}]/.test(words))
  expect([...new Set(unsaid.map(({ name, words }) => `${name}: ${words}`))]).toEqual([])
})
