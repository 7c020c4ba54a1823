import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyDemonstration, toyRoot } from "../../../test/toy-io.ts"

const root = toyRoot()
const crash = (broker: unknown) => ({ action: "CrashBroker", choice: { broker } })

/** Replays steps in a cluster in which one broker may crash. */
function replay(steps: readonly object[], ...words: readonly string[]) {
  const trace = { model: "kraft", property: "replicas-agree", config: { budgets: { brokerCrashes: 1 } }, steps }
  const file = fileIn(root, "by-hand.yaml", JSON.stringify(trace))
  return quorate(root, ["replay", file, ...words], { width: 1_000 }, toyDemonstration, systems)
}

test.each([
  {
    steps: [{ action: "CrashBroker", choice: { brokr: 1 } }],
    says: ["step 1, CrashBroker brokr 1, is not possible", "did you mean broker?", "quorate list kraft shows"],
    json: { kind: "unknown-choice", field: "brokr", budget: null },
  },
  {
    steps: [crash("1")],
    says: ['the field broker is "1", and its values here are 1, 2, 3', 'CrashBroker is possible with {"broker":1}'],
    json: { field: "broker", possible: [{ broker: 1 }, { broker: 2 }, { broker: 3 }] },
  },
  {
    steps: [crash(1), crash(2)],
    says: ["step 2, CrashBroker broker 2", "nothing is left", "Raise budgets.brokerCrashes"],
    json: { step: 2, kind: "not-enabled", budget: "brokerCrashes", possible: [] },
  },
  {
    steps: [{ action: "RestartBroker", choice: { broker: 1 } }],
    says: ['brokers.1.status is "up"', "No RestartBroker is possible there.", "An earlier step may be missing"],
    json: { reads: [{ path: "brokers.1.status", value: "up" }] },
  },
])("a refused step says why: $says.1", ({ steps, says, json }) => {
  const { code, out } = replay(steps)
  expect([code, says.filter((text) => !out.includes(text))]).toEqual([2, []])
  expect(JSON.parse(replay(steps, "--json").out)).toMatchObject({ verdict: "undecided", refused: json })
})

test("a step that --set makes impossible is left out with its reason, and the others decide", () => {
  const words = ["--set", "budgets.brokerCrashes=0"]
  const { code, out } = replay([crash(1)], ...words)
  expect([code, out]).toEqual([
    0,
    expect.stringMatching(/fixed: step 1, .*\n {2}Why: CrashBroker spends the budget brokerCrashes/),
  ])
  expect(JSON.parse(replay([crash(1)], ...words, "--json").out).leftOut).toMatchObject([
    { step: 1, budget: "brokerCrashes" },
  ])
})

test("an unknown action points to the list of actions", () => {
  const { code, err } = replay([{ action: "Crash", choice: {} }])
  expect([code, err]).toEqual([65, expect.stringMatching(/found Crash;.*\n.*quorate list MODEL$/)])
})
