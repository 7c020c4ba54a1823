import { expect, test } from "vitest"
import { type ActionDefinition, action, type Model } from "../../model.ts"
import { always } from "../../property.ts"
import { explore } from "../explore.ts"
import { walkChooserOf } from "./choose-walk.ts"

interface State {
  readonly count: number
  readonly nodes: Readonly<Record<string, { readonly log: readonly unknown[] }>>
}

function modelOf(nodes: number, changes: Partial<ActionDefinition<State, unknown>>): Model<State> {
  const choices = Array.from({ length: 20 }, (_, choice) => choice)
  return {
    name: "nodes",
    initial: { count: 0, nodes: Object.fromEntries(Array.from({ length: nodes }, (_, id) => [id, { log: [] }])) },
    components: { count: "one", nodes: "eachField" },
    actions: [
      action<State, unknown>("Step", {
        kind: "protocol",
        choices,
        guard: ({ count }) => count >= 0,
        effect() {},
        ...changes,
      }),
    ],
  }
}

test.each([
  { nodes: 1, values: 5, kinds: ["RowWalk"] },
  { nodes: 200, values: 5, kinds: ["PlainWalk", "RowWalk"] },
  { nodes: 200, values: 1_000_003, kinds: ["PlainWalk"] },
])("with $nodes nodes and $values values, runs use $kinds", ({ nodes, values, kinds }) => {
  const model = modelOf(nodes, {
    effect: (draft, choice) => {
      draft.count = (draft.count * 21 + Number(choice) + 1) % values
    },
  })
  const chooser = walkChooserOf(model, [])
  const used: string[] = []
  for (let run = 0; run < 20; run += 1) {
    const walk = chooser.next(run === 0 ? 0 : 600)
    if (used.at(-1) !== walk.constructor.name) used.push(walk.constructor.name)
    walk.begin()
    for (let step = 0; step < 600; step += 1) walk.take(walk.one(0, run % walk.many(0)))
  }
  expect(used).toEqual(kinds)
})

test.each([undefined, Number.NaN, new Map(), Symbol("a"), () => 1])(
  "both kinds of walk refuse %s in a state",
  (value) => {
    for (const nodes of [1, 200])
      expect(() => explore(modelOf(nodes, { effect: (draft) => draft.nodes[0]?.log.push(value) }), [])).toThrow(
        /nodes\.0\.log\.0 is .*, but a state must be plain JSON data/,
      )
  },
)

test.each([1, 200])("with %d nodes, a new key of the state is refused, and a choice that splits is copied", (nodes) => {
  expect(() => explore(modelOf(nodes, { effect: (draft) => Object.assign(draft, { cuont: 1 }) }), [])).toThrow("cuont")
  const logsLength = modelOf(nodes, {
    choices: (state) => [{ node: state.nodes[0] }],
    effect: (draft, choice) => draft.nodes[0]?.log.push((choice as { node: { log: [] } }).node.log.length),
  })
  const short = always<State>({ name: "short", says: "", broken: (s) => (s.nodes[0]?.log.includes(2) ? {} : null) })
  expect(explore(logsLength, [short]).violation?.steps.at(-1)?.choice).toEqual({ node: { log: [0, 1] } })
})
