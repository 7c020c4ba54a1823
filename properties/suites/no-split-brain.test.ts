import fc from "fast-check"
import { always, type ElectionQuorumInput, modelRun, type Run, votesOf } from "quorate"
import { expect, test } from "vitest"
import { type State, withKRaft, withZooKeeper } from "./clusters.ts"
import { expectFaultsAndTopicChanges, expectShrunkViolation, fewRuns, manyRuns, options } from "./runs.ts"

const noSplitBrain = always<State>({
  name: "no-split-brain",
  says: "No two servers of the quorum lead in the same epoch",
  broken(state) {
    const leaders = votesOf(state).filter(({ isLeader }) => isLeader)
    const epochs = new Set(leaders.map(({ epoch }) => epoch))
    return epochs.size < leaders.length ? { leaders } : null
  },
})

test.each([withZooKeeper(), withKRaft()])("$mode: no epoch has two leaders", ({ model }) => {
  const runs: Run[] = []
  const holds = fc.property(modelRun(model, [noSplitBrain], options), (run) => {
    runs.push(run)
    expect(run.violation).toBeUndefined()
  })
  fc.assert(holds, manyRuns)
  expectFaultsAndTopicChanges(runs)
})

// The bug: a candidate needs no vote but its own.
const oneVote = ({ votes }: ElectionQuorumInput) => votes.length >= 1
const twins = [
  withZooKeeper({ rules: { zabElectionQuorum: oneVote } }),
  withKRaft({ rules: { kraftElectionQuorum: oneVote } }),
]

test.each(twins)("$mode twin: a minority elects a second leader", ({ model }) => {
  const holds = fc.property(modelRun(model, [noSplitBrain], options), (run) => !run.violation)
  const { property, steps } = expectShrunkViolation(fc.check(holds, fewRuns))
  expect(property).toBe("no-split-brain")
  expect(steps.length).toBeLessThanOrEqual(10)
})
