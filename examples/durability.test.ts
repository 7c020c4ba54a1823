import * as fc from "fast-check"
import { assertRuns, clusterRuns } from "quorate"
import { test } from "vitest"

const unclean = false // With true, the test fails and prints a timeline.

const setups = fc.tuple(fc.integer({ min: 2, max: 4 }), fc.integer({ min: 1, max: 2 })).map(([brokers, minIsr]) => {
  const kafka = { brokers, "default.replication.factor": 2, "min.insync.replicas": minIsr }
  const config = { kafka: { ...kafka, "unclean.leader.election.enable": unclean } }
  return { model: "kraft", config, properties: ["acknowledged-records-survive"] } as const
})

test("acknowledged records survive crashes, network partitions and topic changes", { timeout: 120_000 }, () => {
  assertRuns(clusterRuns(setups, { search: "full" }), { seed: 1 })
})
