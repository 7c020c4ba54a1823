import { z } from "zod"
import { action, afterHealing, always, alwaysNext, sometimes } from "../../../src/engine/index.ts"
import { parseOverride } from "../../../src/formats/spec/overrides.ts"
import { buildScenario } from "../../../src/formats/spec/scenario.ts"
import { system } from "../../../src/formats/spec/system.ts"
import { parseText } from "../../../src/support/yaml/document.ts"
import { fileIn, toyRoot } from "../toy-io.ts"

interface Node {
  readonly isUp: boolean
  readonly value: number
  readonly epoch: number
}

interface Store {
  readonly nodes: Readonly<Record<number, Node>>
  readonly written: number
  readonly acknowledged: number
  readonly budgets: Readonly<Record<string, number>>
}

const budget = z.int().min(0).default(0)

const config = z.strictObject({
  nodes: z.int().min(1).max(6).default(3),
  rules: z
    .strictObject({
      acknowledgement: z.enum(["afterCopies", "atOnce"]).default("afterCopies"),
      restart: z.enum(["forgetsEpoch", "keepsEpoch", "losesValue"]).default("forgetsEpoch"),
      copying: z.enum(["always", "toFirstLife"]).default("always"),
    })
    .prefault({}),
  budgets: z.strictObject({ writes: budget, crashes: budget, wipes: budget, elections: budget }).prefault({}),
})

const nodesOf = ({ nodes }: Pick<Store, "nodes">): readonly Node[] => Object.values(nodes)

/** A value that is copied to some nodes. Its release has one bug: a restart forgets the epoch. */
export const store = system({
  name: "store",
  about: "A value on several nodes.",
  config,
  rulesAt: [["rules"]],
  sweep: () => ({ work: { writes: 1 }, about: "with one write" }),
  model({ nodes, rules, budgets }) {
    const choices = Array.from({ length: nodes }, (_, index) => ({ node: index + 1 }))
    const ofNode = (
      name: string,
      kind: "protocol" | "fault" | "healing",
      may: (node: Node, state: Store) => boolean,
      change: (node: Node, state: Store) => Partial<Node>,
      spends?: string,
    ) =>
      action<Store, { node: number }>(name, {
        kind,
        choices,
        ...(spends && { spends }),
        guard: (state, { node }) => may(state.nodes[node] as Node, state),
        effect: (draft, { node }) =>
          void Object.assign(draft.nodes[node] as Node, change(draft.nodes[node] as Node, draft)),
      })
    const restarted = { forgetsEpoch: { epoch: 0 }, keepsEpoch: {}, losesValue: { value: 0 } }[rules.restart]
    const isServed = (state: Store) => rules.copying === "always" || state.budgets.crashes === budgets.crashes
    return {
      name: "store",
      initial: {
        nodes: Object.fromEntries(choices.map(({ node }) => [node, { isUp: true, value: 0, epoch: 0 }])),
        written: 0,
        acknowledged: 0,
        budgets,
      } as Store,
      actions: [
        action<Store>("Write", {
          kind: "workload",
          spends: "writes",
          guard: () => true,
          effect: (draft) => void draft.written++,
        }),
        action<Store>("Acknowledge", {
          kind: "protocol",
          guard: (state) =>
            state.acknowledged < state.written &&
            (rules.acknowledgement === "atOnce" || nodesOf(state).every(({ value }) => value === state.written)),
          effect: (draft) => void Object.assign(draft, { acknowledged: draft.written }),
        }),
        ofNode(
          "Copy",
          "protocol",
          ({ isUp, value }, state) => isUp && value < state.written && isServed(state),
          (_, { written }) => ({ value: written }),
        ),
        ofNode(
          "Elect",
          "fault",
          ({ isUp }) => isUp,
          ({ epoch }) => ({ epoch: epoch + 1 }),
          "elections",
        ),
        ofNode(
          "Crash",
          "fault",
          ({ isUp }) => isUp,
          () => ({ isUp: false }),
          "crashes",
        ),
        ofNode(
          "Wipe",
          "fault",
          ({ value }) => value > 0,
          () => ({ value: 0 }),
          "wipes",
        ),
        ofNode(
          "Restart",
          "healing",
          ({ isUp }) => !isUp,
          () => ({ isUp: true, ...restarted }),
        ),
      ],
    }
  },
  properties: () => [
    always<Store>({
      name: "values-stay",
      says: "Every node has the acknowledged value",
      broken: (state) => (nodesOf(state).some(({ value }) => value < state.acknowledged) ? {} : null),
    }),
    alwaysNext<Store>({
      name: "epochs-stay",
      says: "No epoch falls",
      broken: (before, after) =>
        nodesOf(after).some(({ epoch }, index) => epoch < (nodesOf(before)[index] as Node).epoch) ? {} : null,
    }),
    afterHealing<Store>({
      name: "values-spread",
      says: "Every node gets the last value",
      broken: (state) => (nodesOf(state).some(({ value }) => value < state.written) ? {} : null),
    }),
    sometimes<Store>({
      name: "acknowledged",
      says: "A value is acknowledged",
      reached: (_, after) => after.acknowledged > 0,
    }),
  ],
})

const forgottenEpoch = `
id: forgotten-epoch
system: kafka
says: A restart forgets the epoch.
choice: {}
mended: { rules.restart: keepsEpoch }
rules: [jugs.pour]
model: store
config: {}
property: epochs-stay
length: 3
affected: all
fixed: not yet
fix: Keep it.
story: [A node restarts.]
source: { document: None, section: "1" }
sure: high
`

/** A package that knows the bug of the store. */
export function storeRoot(): string {
  const root = toyRoot()
  fileIn(root, "spec/bugs/forgotten-epoch.yaml", forgottenEpoch)
  return root
}

/** The text of a scenario that allows every fault, with keys that replace its own. */
export const storeText = (keys: object = {}): string =>
  JSON.stringify(
    {
      model: "store",
      about: "A store",
      otherBudgets: 2,
      run: { runs: 120 },
      knownBugs: ["forgotten-epoch"],
      allowedLosses: { wipes: ["values-stay"] },
      ...keys,
    },
    null,
    1,
  )

export const storeScenario = (root: string, keys: object = {}, ...set: readonly string[]) =>
  buildScenario(parseText(storeText(keys), "store.yaml"), [store], set.map(parseOverride), root)
