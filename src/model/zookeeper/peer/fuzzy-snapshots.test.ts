import { expect, test } from "vitest"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { zooKeeperConfig } from "../config.ts"
import { zooKeeper } from "../model.ts"

test("a snapshot that ends late does not replace a later one", () => {
  const zookeeper = { grain: "server", snapCount: 1 }
  const budgets = { transactions: 2, snapshots: 1 }
  const model = zooKeeper(zooKeeperConfig.parse({ servers: 1, clients: 0, zookeeper, budgets }))
  const later = run(
    model,
    model.initial,
    ["BeginSnapshot", { server: 1, pause: "atTheBeginning" }],
    ["ProposeWrite", { leader: 1 }],
    ["LogTransaction", { server: 1 }],
    ["ApplyCommitted", { server: 1 }],
    ["ProposeWrite", { leader: 1 }],
    ["LogTransaction", { server: 1 }],
  )
  expect(later.servers[1]?.snapshotZxid).toBeGreaterThan(model.initial.servers[1]?.snapshotZxid ?? 0)
  expect(run(model, later, ["FinishSnapshot", { server: 1 }]).servers).toEqual(later.servers)
})
