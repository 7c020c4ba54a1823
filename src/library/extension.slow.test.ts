import { dirname } from "node:path"
import { describe, expect, test } from "vitest"
import * as kip250 from "../../examples/proposals/kip-250.ts"
import { temporaryFile } from "../../test/helpers/temporary-file.ts"
import {
  type Action,
  acknowledgedRecords,
  action,
  always,
  assertTraces,
  brokerEpochOf,
  decideAgain,
  defineScenario,
  type Extended,
  type ExtendedRules,
  exhaustive,
  explore,
  type KraftCluster,
  leaderOf,
  logOf,
  saveTrace,
  search,
  sometimes,
  storyText,
  traceOf,
  votesOf,
  type ZooKeeperState,
} from "../index.ts"
import { packageRoot } from "../support/package-root.ts"

const state = { value: 0, budgets: { faults: 2 } }
type State = Extended<KraftCluster, typeof state>

const kafka = {
  brokers: 2,
  acks: "all",
  consumer: "idle",
  topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1 } },
} as const
const once = (effect: Action<State>["effect"], guard: Action<State>["guard"] = () => true) =>
  action<State>("Mine", { kind: "protocol", guard: (now, choice) => now.own.value === 0 && guard(now, choice), effect })

describe.each([
  ["kraft", ["checkpoints", "clients", "control", "fetches"], {}],
  // No test here fails a ZooKeeper server. Three would only multiply the states by the servers that the sessions connect to.
  ["cluster", ["checkpoints", "clients", "control", "fetches", "zookeeper"], { zookeeper: { servers: 1 } }],
])("an extension of %s", (name, prompt, ensemble) => {
  const define = (
    budgets: object,
    more: { actions: Action<State>[]; rules?: ExtendedRules<typeof state>; properties?: string[] },
  ) =>
    defineScenario({
      model: name as "kraft",
      otherBudgets: 0,
      config: { start: "settled", prompt: prompt as [], kafka, budgets, ...ensemble },
      state,
      ...more,
    })

  test.each([true, false])("lets the controller elect only if it decides again: %s", (decides) => {
    const allow = once(
      (draft) => {
        draft.own.value = brokerEpochOf(draft, 2) ?? 0
        if (decides) decideAgain(draft, "controller", "orders-0")
      },
      (now) => brokerEpochOf(now, 1) === null && now.budgets.brokerCrashes === 0 && leaderOf(now, "orders-0") === null,
    )
    const { model, properties } = define(
      { brokerCrashes: 1 },
      {
        actions: [allow],
        rules: {
          electLeader: (input, original, own) =>
            input.activeBrokers.includes(1) || own.value === input.brokerEpochs[2] ? original(input) : null,
        },
        properties: ["partitions-are-led"],
      },
    )
    expect(exhaustive(model, properties, { verify: true }).verdict).toBe(decides ? "holds" : "violated")
    expect(explore(model, properties, { runs: 40, strategy: "events" }).verdict).toBe(decides ? "passed" : "violated")
  })

  test.each([true, false])("lets the leader acknowledge only if it decides again: %s", (decides) => {
    const flush = once(
      (draft) => {
        draft.own.value = 1
        if (decides) decideAgain(draft, "leader", "orders-0")
      },
      (now) => logOf(now, "orders-0", 1).logEndOffset > 0,
    )
    const { model } = define(
      { records: 1 },
      {
        actions: [flush],
        rules: { acknowledge: (input, original, own) => (own.value > input.offset ? original(input) : "wait") },
      },
    )
    const acked = sometimes<State>({
      name: "acked",
      says: "",
      reached: (_, now) => acknowledgedRecords(now, "orders-0").length > 0,
    })
    expect(exhaustive(model, [acked]).verdict).toBe(decides ? "holds" : "unreached")
  })

  test("spends its own budget, and may return its state", () => {
    const fault = action<State>("Mine", {
      kind: "fault",
      spends: "faults",
      guard: () => true,
      effect: (now) => ({ ...now, own: { ...now.own, value: now.own.value + 1 } }),
    })
    const count = (actions: Action<State>[]) =>
      exhaustive(define({ records: 1 }, { actions }).model, []).states.distinct
    expect(count([fault])).toBe(3 * count([]))
  })

  test.each<[string, Action<State>]>([
    ["can change only draft.own", once((draft) => Object.assign(draft, { brokers: {} }))],
    ["can change only draft.own", once((draft) => Object.assign(draft.brokers[1] ?? {}, { status: "crashed" }))],
    ["valid: orders-0", once((draft) => decideAgain(draft, "leader", "orders"))],
    ["has an action of that name", { ...once(() => {}), name: "CrashBroker" }],
    ["needs budgets: { other: 1 }", { ...once(() => {}), spends: "other" }],
  ])("fails with: %s", (message, mine) => {
    expect(() => define({}, { actions: [mine] })).toThrow(message)
  })

  test("names an action that never ran", () => {
    const scenario = define(
      { records: 1 },
      {
        actions: [
          once(
            () => {},
            () => false,
          ),
        ],
      },
    )
    expect(search(scenario, { runs: 5 }).unused?.actions).toEqual(["Mine"])
  })

  test("rejects a rule that changes the state", () => {
    const rules: ExtendedRules<typeof state> = { highWatermark: (_input, _original, own) => own.budgets.faults-- }
    expect(() => define({}, { actions: [], rules })).toThrow("it changed your state")
  })
})

test("an oracle that lets either of two ZooKeeper servers act alone loses a write", () => {
  const choose = action<Extended<ZooKeeperState, { oracle: number }>, number>("OracleChooses", {
    kind: "protocol",
    choices: [1, 2],
    guard: (now, server) => now.own.oracle !== server && votesOf(now).every(({ id, isUp }) => isUp === (id === server)),
    effect: (draft, server) => {
      draft.own.oracle = server
    },
  })
  const { model, properties } = defineScenario({
    model: "zookeeper",
    otherBudgets: 0,
    config: { servers: 2, clients: 1, attachedTo: 2, budgets: { writes: 1, serverCrashes: 2 } },
    properties: ["acknowledged-writes-survive"],
    state: { oracle: 0 },
    actions: [choose],
    rules: {
      zabCommitQuorum: (input, original, { oracle }) => original(input) || input.acks.includes(oracle),
      zabElectionQuorum: (input, original, { oracle }) => original(input) || input.votes.includes(oracle),
    },
  })
  const { violation } = exhaustive(model, properties)
  expect(violation && storyText(model, violation, 500)).toContain("your action OracleChooses 1: oracle 2 → 1")
})

test("a model without replaceable rules takes actions too", () => {
  type Counted = { own: { value: number } }
  const scenario = defineScenario({
    model: "transactions",
    state: { value: 0 },
    actions: [action<Counted>("Mine", { kind: "workload", guard: () => true, effect: (draft) => draft.own.value++ })],
    properties: [
      "none",
      always<Counted>({ name: "small", says: "", broken: ({ own }) => (own.value > 1 ? {} : null) }),
    ],
  })
  expect(search(scenario, { runs: 30 }).violation?.steps.map((step) => step.action)).toEqual(["Mine", "Mine"])
})

test("the search finds the stale response of KIP-250, and its trace needs the actions", () => {
  const scenario = defineScenario({
    model: "kraft",
    extends: `${packageRoot}/examples/proposals/three-replicas.yaml`,
    ...kip250,
  })
  const report = search(scenario)
  expect(report.violation).toMatchObject({ property: "acknowledged-records-survive", length: 12 })
  const file = report.violation
    ? saveTrace(traceOf(scenario, report, report.violation), dirname(temporaryFile("empty", "")))
    : ""
  expect(assertTraces(file, { ...kip250, expect: "violated" })).toEqual([file])
  expect(() => assertTraces(file, { ...kip250, actions: [] })).toThrow("the action SendLogEnd")
})
