import fc from "fast-check"
import { modelRun, type Property, propertiesNamed, type Run } from "quorate"
import { expect, test } from "vitest"
import { type State, withKRaft, withZooKeeper } from "./clusters.ts"
import { expectFaultsAndTopicChanges, expectShrunkViolation, fewRuns, manyRuns, options } from "./runs.ts"

// A built-in liveness property: once faults stop, every broker gives a new client all brokers and partition leaders.
const bootstraps = (all: readonly Property<State>[]) => propertiesNamed(all, ["bootstrap-answers-agree"])

// Every run ends with healing. Its steps count towards the limit on shrinking, so that limit is higher.
const healing = { ...options, strategy: "swarm", healEvery: 1, shrinkStatesMax: 1_500 } as const

test.each([withZooKeeper(), withKRaft()])("$mode: any broker bootstraps a client", ({ model, properties }) => {
  const runs: Run[] = []
  const holds = fc.property(modelRun(model, bootstraps(properties), healing), (run) => {
    runs.push(run)
    expect(run.violation).toBeUndefined()
  })
  fc.assert(holds, manyRuns)
  expectFaultsAndTopicChanges(runs)
})

const twins = [
  // The bug: the controller sends no metadata to a broker that starts.
  withZooKeeper({ kafka: { startupMetadata: "none" } }),
  // KAFKA-14894: a broker that loads a snapshot keeps the topics that were deleted.
  withKRaft({ kraft: { snapshotLoad: "merges" } }),
]

test.each(twins)("$mode twin: a broker responds with wrong metadata", ({ model, properties }) => {
  const holds = fc.property(modelRun(model, bootstraps(properties), healing), (run) => !run.violation)
  const { property, steps } = expectShrunkViolation(fc.check(holds, fewRuns))
  expect(property).toBe("bootstrap-answers-agree")
  expect(steps.length).toBeLessThanOrEqual(10)
})
