import { action, always, assertModel, type Model } from "quorate"
import { test } from "vitest"

type Lift = { readonly floor: number }
const rise = action<Lift, number>("Rise", {
  kind: "protocol",
  choices: [1, 2],
  guard: ({ floor }, by) => floor + by <= 3,
  effect: (lift, by) => {
    lift.floor += by
  },
})
const model: Model<Lift> = { name: "lift", initial: { floor: 0 }, actions: [rise] }
const says = "It stops at the third floor"
const stops = always<Lift>({ name: "stops", says, broken: ({ floor }) => (floor > 3 ? { floor } : null) })

test(says, () => assertModel(model, [stops], { seed: 1 }))
