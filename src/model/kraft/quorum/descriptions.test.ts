import { expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

test("a trace names what controllers do among themselves", () => {
  const model = threeReplicas({ controllerCrashes: 1 }, { kraft: { grain: "raft" } })
  const told = [
    ["CrashController", { voter: 1 }],
    ["StandForElection", { voter: 2 }],
    ["RequestVote", { from: 2, to: 3 }],
  ].map(([action, choice], index, all) => {
    const before = run(model, model.initial, ...(all.slice(0, index) as []))
    const step = { action: action as string, choice }
    return model.story?.happenings(before, run(model, before, [step.action, choice]), step, {})
  })
  const texts = told.map((happenings = []) =>
    happenings.filter(({ isMinor }) => !isMinor).map(({ who, does }) => `${who} ${does}`),
  )
  expect(texts).toEqual([
    ["controller 1 crashes"],
    ["controller 2 requests pre-votes"],
    ["controller 3 rejects controller 2"],
  ])
  expect(model.story?.summary(model.initial, {})).toMatchObject({
    "controller 1": "leads e1 @9",
    "controller 2": "follows 1 e1 @9",
  })
})
