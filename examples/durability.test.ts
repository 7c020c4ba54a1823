import * as fc from "fast-check"
import { assertRuns, clusterRuns } from "quorate"
import { test } from "vitest"

const unclean = false // With true, the test fails and prints a timeline.

// "recommended" is three replicas, min.insync.replicas=2 and acks=all.
const setups = fc.integer({ min: 3, max: 4 }).map((brokers) => {
  const config = { kafka: { brokers, "unclean.leader.election.enable": unclean } }
  return { extends: "recommended", config, properties: ["acknowledged-records-survive"] }
})

test("acknowledged records survive crashes, network partitions and topic changes", { timeout: 120_000 }, () => {
  assertRuns(clusterRuns(setups), { seed: 1 })
})
