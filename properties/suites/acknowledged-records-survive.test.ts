import fc from "fast-check"
import { acknowledgedRecords, always, isrOf, logOf, modelRun, partitionsOf, type Rules, type Run } from "quorate"
import { expect, test } from "vitest"
import { type State, withKRaft, withZooKeeper } from "./clusters.ts"
import { expectFaultsAndTopicChanges, expectShrunkViolation, fewRuns, manyRuns, options } from "./runs.ts"

// Any in-sync replica can be the next leader, so a record is safe only if all of them have it.
const recordsSurvive = always<State>({
  name: "records-survive",
  says: "Every in-sync replica has every record that was acknowledged with acks=all",
  broken(state) {
    for (const partition of partitionsOf(state))
      for (const { offset, value } of acknowledgedRecords(state, partition))
        for (const broker of isrOf(state, partition)) {
          const stored = logOf(state, partition, broker).records.find((record) => record.offset === offset)
          if (stored?.value !== value) return { partition, offset, broker }
        }
    return null
  },
})

// With `events` the cluster mostly settles between faults, so records have time to be acknowledged.
const settling = { ...options, strategy: "events" } as const

test.each([withZooKeeper(), withKRaft()])("$mode: acknowledged records survive", ({ model }) => {
  const runs: Run[] = []
  const holds = fc.property(modelRun(model, [recordsSurvive], settling), (run) => {
    runs.push(run)
    expect(run.violation).toBeUndefined()
  })
  fc.assert(holds, manyRuns)
  expectFaultsAndTopicChanges(runs)
})

// The bug: the leader acknowledges a record as soon as one follower has it, and does not wait for the whole ISR.
const rules: Rules = {
  acknowledge({ offset, logEndOffsets }) {
    const holders = Object.values(logEndOffsets).filter((end) => end !== null && end > offset)
    return holders.length >= 2 ? "acknowledge" : "wait"
  },
}
const twins = [withZooKeeper({ rules }), withKRaft({ rules })]

test.each(twins)("$mode twin: an in-sync replica lacks an acknowledged record", ({ model }) => {
  const holds = fc.property(modelRun(model, [recordsSurvive], settling), (run) => !run.violation)
  const { property, steps } = expectShrunkViolation(fc.check(holds, fewRuns))
  expect(property).toBe("records-survive")
  expect(steps.length).toBeLessThanOrEqual(10)
})
