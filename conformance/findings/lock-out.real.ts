import { test } from "vitest"
import { playOn, twoBrokers } from "./lock-out.ts"
import { removedLastLeader } from "./removed-last-leader.ts"
import { staleElrIndex } from "./stale-elr-index.ts"

test.concurrent.for([
  ["stale-elr-index", staleElrIndex],
  ["removed-last-leader", removedLastLeader],
] as const)("%s locks a broker out, and its control run does not", async ([, lockOut], { expect, onTestFinished }) => {
  const cluster = await twoBrokers({ release: "kafka-4.4.0" })
  onTestFinished(() => cluster.close())
  const play = (isControl: boolean) => playOn(cluster, lockOut, { isControl, say: () => {} })

  expect(await play(true)).toMatchObject({ isBroken: false, logs: [] })
  const { isBroken, logs } = await play(false)
  expect(isBroken).toBe(true)
  expect(logs[0]).toContain(lockOut.error)
})
