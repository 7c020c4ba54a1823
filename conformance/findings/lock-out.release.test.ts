import { test } from "vitest"
import { runLockOut, startTwoBrokers } from "./lock-out.ts"
import { removedLastLeader } from "./removed-last-leader.ts"
import { staleElrIndex } from "./stale-elr-index.ts"

test.concurrent.for([
  ["stale-elr-index", staleElrIndex],
  ["removed-last-leader", removedLastLeader],
] as const)("%s locks a broker out, and its control run does not", async ([, lockOut], { expect, onTestFinished }) => {
  const cluster = await startTwoBrokers({ release: "kafka-4.4.0" })
  onTestFinished(() => cluster.close())
  const perform = (isControl: boolean) => runLockOut(cluster, lockOut, { isControl, say: () => {} })

  expect(await perform(true)).toMatchObject({ isViolated: false, logs: [] })
  const { isViolated, logs } = await perform(false)
  expect(isViolated).toBe(true)
  expect(logs[0]).toContain(lockOut.error)
})
