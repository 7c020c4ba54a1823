import fc from "fast-check"
import { always, defineScenario, type KraftCluster, modelRun, votesOf } from "quorate"
import { test } from "vitest"

const kraft = { grain: "raft" } as const // With votes: "twice", the test fails and prints a timeline.
const budgets = { controllerCrashes: 2, electionTimeouts: 4, cuts: 2 }
const config = { start: "settled", kafka: { brokers: 1, topics: {} }, kraft, budgets } as const
const { model } = defineScenario({ model: "kraft", otherBudgets: 0, config })

const noSplitBrain = always<KraftCluster>({
  name: "no-split-brain",
  says: "No two controllers lead in the same epoch",
  broken(state) {
    const epochs = votesOf(state).flatMap(({ isLeader, epoch }) => (isLeader ? [epoch] : []))
    return new Set(epochs).size < epochs.length ? { epochs } : null
  },
})

test("no epoch has two leaders", { timeout: 60_000 }, () => {
  const holds = fc.property(modelRun(model, [noSplitBrain], { strategy: "uniform" }), (run) => !run.violation)
  fc.assert(holds, { numRuns: 1_000, seed: 1 })
})
