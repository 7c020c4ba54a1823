import { expect, test } from "vitest"
import { action, always, exhaustive } from "../../index.ts"
import { withInitialStates } from "../../initial-states.ts"

type Message = { to: string }
type State = { network: Message[]; token: number }

const anything = always<State>({ name: "anything", says: "Always true", broken: () => null })
const startsOf = (count: number): State[] =>
  Array.from({ length: count }, (_, token) => ({ network: [{ to: "a" }], token }))

/** Never finds its choice in the draft. */
const deliver = action<State, Message>("Deliver", {
  kind: "protocol",
  choices: ({ network }) => network,
  guard: ({ token }) => token >= 0,
  effect: ({ network }, message) => network.includes(message) && network.pop(),
})

test("many initial states do not use up the sample", () => {
  const model = withInitialStates<State>(startsOf(1_600), { name: "wide", actions: [deliver] })
  expect(() => exhaustive(model, [anything], { sample: true })).toThrow("compares a draft with its choice")
})

test("nor do many steps of the first state", () => {
  const pick = action<State, number>("Pick", {
    kind: "protocol",
    choices: startsOf(1_600).map(({ token }) => token),
    guard: ({ token }) => token < 0,
    effect: (draft, token) => (draft.token = token),
  })
  const model = { name: "wide", initial: { network: [{ to: "a" }], token: -1 }, actions: [pick, deliver] }
  expect(() => exhaustive(model, [anything], { sample: true })).toThrow("compares a draft with its choice")
})

test("a search that is stopped before its sample is undecided", () => {
  const model = { name: "idle", initial: startsOf(1)[0] as State, actions: [] }
  let calls = 0
  exhaustive(model, [anything], { shouldStop: () => ++calls < 0 })
  const report = exhaustive(model, [anything], { sample: true, shouldStop: () => --calls < 0 })
  expect(report).toMatchObject({ verdict: "undecided", graph: { expanded: 1 }, sample: { states: 0 } })
})

test("too many initial states are refused by name", () => {
  const model = withInitialStates(
    Array.from({ length: 65_537 }, (_, n) => ({ n })),
    { name: "wide", actions: [] },
  )
  expect(() => exhaustive(model, [])).toThrow("withInitialStates has 65537 states")
})
