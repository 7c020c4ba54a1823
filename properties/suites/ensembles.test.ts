import { assertRuns, clusterRuns, type Simulation, step, votesOf } from "quorate"
import { expect, test } from "vitest"
import { basic, expectCaught, parameters } from "./runs.ts"

// Servers only crash and restart here, so those that run can reach each other.
const onlyCrashes = { ...basic, weights: { crash: 1, restart: 1, write: 1 }, otherWeights: 0, maxEvents: 12 }

function hasMajority({ state }: Simulation<"zookeeper">): boolean {
  const servers = votesOf(state)
  return servers.filter(({ isUp }) => isUp).length > servers.length / 2
}

function check(ensemble: Simulation<"zookeeper">) {
  const { outcome } = step(ensemble, "write").result
  expect(outcome, "a write needs a majority, and no more").toBe(hasMajority(ensemble) ? "acknowledged" : "failed")
}

const cover = {
  "a majority runs": [0.1, hasMajority],
  "no majority runs": [0.1, (ensemble: Simulation<"zookeeper">) => !hasMajority(ensemble)],
} as const

test.each([3, 4, 5])("%i ZooKeeper servers take a write exactly if a majority runs", (servers) => {
  assertRuns(clusterRuns({ model: "zookeeper", config: { servers } }, onlyCrashes), { ...parameters(50), check, cover })
})

test("ZooKeeper twin: two of four servers are a quorum", () => {
  const config = { servers: 4, zookeeper: { electionQuorum: "half", writeQuorum: "half" } } as const
  const runs = clusterRuns({ model: "zookeeper", config, properties: ["none"] }, onlyCrashes)
  expectCaught(() => assertRuns(runs, { ...parameters(50), check }), "a write needs a majority", 50)
})
