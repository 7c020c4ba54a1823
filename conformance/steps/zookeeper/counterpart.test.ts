import { expect, test } from "vitest"
import { zooKeeperConfig } from "../../../src/model/zookeeper/index.ts"
import { findObstacle } from "./counterpart.ts"

const withSnapCount = (snapCount: number) =>
  zooKeeperConfig.parse({
    clients: 0,
    zookeeper: { grain: "server", snapCount },
    budgets: { transactions: 2, nodeChanges: 1 },
  })

test("an ensemble that can take a periodic snapshot is refused, because the servers would take none", () => {
  expect(findObstacle(withSnapCount(2))).toContain("zookeeper.snapCount")
  expect(findObstacle(withSnapCount(3))).toBeUndefined()
})
