import fc from "fast-check"
import { type CommitQuorumInput, modelRun, propertiesNamed, type Run } from "quorate"
import { expect, test } from "vitest"
import { withKRaft, withZooKeeper } from "./clusters.ts"
import { expectFaultsAndTopicChanges, expectShrunkViolation, fewRuns, manyRuns, options } from "./runs.ts"

const zooKeeper = withZooKeeper()
const kraft = withKRaft()

// These built-in properties count the servers that have a metadata write when it is committed.
const needsMajority = {
  ZooKeeper: propertiesNamed(zooKeeper.properties, ["nothing-changes-without-zookeeper"]),
  KRaft: propertiesNamed(kraft.properties, ["commits-reach-a-majority"]),
}

test.each([zooKeeper, kraft])("$mode: only a majority commits a metadata write", ({ mode, model }) => {
  const runs: Run[] = []
  const holds = fc.property(modelRun(model, needsMajority[mode], options), (run) => {
    runs.push(run)
    expect(run.violation).toBeUndefined()
  })
  fc.assert(holds, manyRuns)
  expectFaultsAndTopicChanges(runs)
})

// The bug: the leader waits for no follower.
const oneAck = ({ acks }: CommitQuorumInput) => acks.length >= 1
const twins = [
  withZooKeeper({ rules: { zabCommitQuorum: oneAck } }),
  withKRaft({ rules: { kraftCommitQuorum: oneAck } }),
]

test.each(twins)("$mode twin: the leader commits alone", ({ mode, model }) => {
  const holds = fc.property(modelRun(model, needsMajority[mode], options), (run) => !run.violation)
  const { property, steps } = expectShrunkViolation(fc.check(holds, fewRuns))
  expect(property).toBe(needsMajority[mode][0]?.name)
  expect(steps.length).toBeLessThanOrEqual(10)
})
