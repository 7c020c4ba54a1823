import { expect, test } from "vitest"
import { action, type Model, type Step } from "./model.ts"
import { replay } from "./replay.ts"

interface State {
  readonly brokers: Readonly<Record<string, { readonly status: string; readonly log: readonly { epoch: number }[] }>>
  readonly isr: readonly number[]
  readonly budgets: Readonly<Record<string, number>>
}

type Choice = { readonly broker: number; readonly how: string }

const initial: State = {
  brokers: { 1: { status: "up", log: [{ epoch: 1 }, { epoch: 2 }] }, 2: { status: "down", log: [] } },
  isr: [1, 2],
  budgets: { crashes: 1 },
}
const choices = [1, 2, 3].map((broker) => ({ broker, how: broker === 3 ? "softly" : "hard" }))
const isUp = (state: State, { broker }: Choice): boolean => state.brokers[broker]?.status === "up"
const crash = (broker: number): Step => ({ action: "Crash", choice: choices[broker - 1] })

function refusalOf(steps: readonly Step[], guard = isUp, spends = "crashes") {
  const actions = [action<State, Choice>("Crash", { kind: "fault", spends, choices, guard, effect: () => {} })]
  const model: Model<State> = { name: "brokers", initial, actions }
  const run = replay(model, steps)
  return run.kind === "refused" ? run.refusal : undefined
}

test("a budget that is used up, or was never there, is named", () => {
  expect(refusalOf([crash(1), crash(1)])).toMatchObject({
    index: 1,
    kind: "not-enabled",
    budget: "crashes",
    why: "Crash needs budgets.crashes, which is used up",
    instead: "no Crash is possible there",
  })
  expect(refusalOf([crash(1)], isUp, "fires")).toMatchObject({ index: 0, budget: "fires" })
})

test("a guard that rejects shows what it read, and the choices that are possible instead", () => {
  expect(refusalOf([crash(2)])).toEqual({
    index: 0,
    step: crash(2),
    kind: "not-enabled",
    why: 'the guard of Crash rejects {"broker":2,"how":"hard"} in this state; it last read that brokers.2.status is "down"',
    reads: [{ path: "brokers.2.status", value: "down" }],
    possible: [choices[0]],
    instead: 'Crash is possible with {"broker":1,"how":"hard"}',
  })
})

test.each<[string, (state: State) => boolean]>([
  ["brokers.3 is absent", ({ brokers }) => brokers[3] !== undefined],
  ["isr is [1,2]", ({ isr }) => !isr.includes(1)],
  ["brokers.2.log is []", ({ brokers }) => brokers[2]?.log.at(-1) !== undefined],
  ['brokers.1.log is [{"epoch":1},{"epoch":2}]', ({ brokers }) => brokers[1]?.log.length === 0],
  ["brokers.1.log.1.epoch is 2", ({ brokers }) => brokers[1]?.log.at(-1)?.epoch === 1],
  [
    'brokers.2.status is "down" (before that: brokers.1.status is "up", isr is [1,2])',
    ({ brokers, isr }) => isr.every((id) => brokers[id]?.status === "up"),
  ],
])("the sentence ends with: %s", (end, guard) => {
  expect(refusalOf([crash(1)], guard)?.why.split("it last read that ")[1]).toBe(end)
})

test.each([
  [{ brokr: 1, how: "hard" }, "brokr", "the field brokr is unknown: did you mean broker?"],
  [{ broker: 1, how: "hard", disk: 1 }, "disk", "the field disk is unknown: the fields are broker, how"],
  [{ broker: 1 }, "how", 'the field how is missing, and its values here are "hard", "softly"'],
  [undefined, "broker", "the field broker is missing"],
  [{ broker: "1", how: "hard" }, "broker", 'the field broker is "1", and its values here are 1, 2, 3'],
  [{ broker: 1, how: "softly" }, undefined, 'the nearest: {"broker":3,"how":"softly"}'],
])("the choice %j is wrong in the field %s", (choice, field, says) => {
  const refusal = refusalOf([{ action: "Crash", choice }])
  expect([refusal?.kind, refusal?.field, refusal?.why]).toEqual([
    "unknown-choice",
    field,
    expect.stringContaining(says),
  ])
})
