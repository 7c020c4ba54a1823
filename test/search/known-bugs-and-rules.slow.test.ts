import { expect, test } from "vitest"
import { extendSystem } from "../../src/formats/spec/extension.ts"
import { buildScenario } from "../../src/formats/spec/scenario.ts"
import type { System } from "../../src/formats/spec/system.ts"
import { search } from "../../src/library/search.ts"
import { parseText } from "../../src/support/yaml/document.ts"
import { store, storeRoot, storeText } from "../helpers/toys/toy-store.ts"

type State = { nodes: Record<number, { value: number; epoch: number }> }
type StoreRules = Record<string, (input: object, original: () => unknown) => unknown>

/** The store with two replaceable rules: which node is elected, and whether a node discards its value at a restart. */
const replaceable: System = {
  ...store,
  replaceableRules: { elect: { restatedBy: [] }, discard: { restatedBy: [] } },
  model(config, given = {}) {
    const rules = given as StoreRules
    const model = store.model(config)
    const actions = model.actions.map((action) => ({
      ...action,
      guard: (state: State, choice: { node: number }) =>
        action.guard(state, choice) && (action.name !== "Elect" || choice.node === (rules.elect?.({}, () => 1) ?? 1)),
      effect(draft: State, choice: { node: number }) {
        const node = draft.nodes[choice.node]
        const epoch = node?.epoch
        action.effect(draft, choice)
        if (node && action.name === "Restart" && rules.discard?.({ lostEpoch: node.epoch !== epoch }, () => false))
          node.value = 0
      },
    }))
    return { ...model, actions }
  },
}

function searchWith(rules: object, keys = {}, options = {}) {
  const document = parseText(storeText(keys), "store.yaml")
  return search(buildScenario(document, [extendSystem(replaceable, { rules })], [], storeRoot()), options)
}

test("a known bug does not excuse a violation that also needs the user's rule", () => {
  const discard = ({ lostEpoch }: { lostEpoch: boolean }) => lostEpoch
  expect(searchWith({ discard }, { properties: ["values-stay"] })).toMatchObject({
    verdict: "violated",
    knownBugs: [],
  })
})

test("a known bug stays excused if the user's rule only moves it to another node", () => {
  expect(searchWith({ elect: () => 2 })).toMatchObject({ verdict: "passed", knownBugs: [{ id: "forgotten-epoch" }] })
})

test("the same holds for a property that a test adds", () => {
  const properties = store.properties({}).flatMap((one) => (one.name === "epochs-stay" ? { ...one, name: "mine" } : []))
  expect(searchWith({ elect: () => 2 }, { properties: ["values-stay"] }, { properties })).toMatchObject({
    verdict: "passed",
    knownBugs: [{ id: "forgotten-epoch" }],
  })
})
