import { assertRuns, clusterRuns } from "quorate"
import { test } from "vitest"
import { oneBroker, testRaces } from "./races.ts"
import { basic, expectCaught, parameters } from "./runs.ts"

// A follower synchronises step by step. The current release violates the property with two rare bugs, so both are fixed.
const zookeeper = {
  grain: "server",
  election: "oracleWithEpoch",
  truncation: "toCommitted", // fixes truncated-commit
  earlierAcknowledgements: "forgotten", // fixes stale-acknowledgement
} as const

// The built-in properties of this suite count the servers that have a write when it is committed.
const ensembles = (bug = {}) =>
  clusterRuns(
    {
      model: "zookeeper",
      config: { zookeeper: { ...zookeeper, ...bug } },
      properties: ["acknowledged-writes-survive"],
    },
    { ...basic, maxEvents: 16, fast: 0.5 },
  )

test("ZooKeeper: only a majority commits a write", () => {
  assertRuns(ensembles(), parameters(400))
})

test("ZooKeeper twin: a follower acknowledges a history that it has not logged (ZOOKEEPER-3911)", () => {
  const twin = ensembles({ newLeaderLog: "none", newLeaderEpoch: "beforeLog" })
  expectCaught(() => assertRuns(twin, parameters(400)), "acknowledged-writes-survive", 400)
})

// No event changes the voters.
testRaces({
  says: "only a majority commits a metadata write",
  property: "commits-reach-a-majority",
  config: {
    kafka: oneBroker,
    kraft: { grain: "voters", controllers: 4, spareControllers: 0 },
    prompt: ["clients", "control", "fetches", "checkpoints"],
    budgets: { voterChanges: 3 },
  },
  bug: ["a leader that is no voter any more counts itself (KAFKA-16530)", { kraft: { removedLeader: "counted" } }],
  options: { strategy: "actionPriorities", depth: 60 },
  runs: 110,
})
