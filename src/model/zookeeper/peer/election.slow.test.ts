import { expect, test } from "vitest"
import { exhaustive } from "../../../engine/index.ts"
import { zooKeeper, zooKeeperConfig } from "../index.ts"

test("an election after one crash of three servers has a known number of states", () => {
  const config = zooKeeperConfig.parse({
    servers: 3,
    clients: 0,
    zookeeper: { grain: "server", newLeaderSteps: "atOnce", snapshotTransfer: "atOnce", lateAnswers: "dropped" },
    budgets: { serverCrashes: 1, writes: 0 },
  })
  const { verdict, states } = exhaustive(zooKeeper(config), [], { healing: false })
  expect([verdict, states.distinct]).toEqual(["holds", 119_370])
})
