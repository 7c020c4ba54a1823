import { expect, test } from "vitest"
import type { Model } from "../../src/engine/index.ts"
import type { DataPlane } from "../../src/model/broker/index.ts"
import { smallCluster, smallKraftCluster } from "../../test/helpers/generated/small-cluster.ts"
import { checkClientHistories } from "./visible-to-clients.ts"

test.each([
  ["ZooKeeper", smallCluster({}, { records: 1 })],
  ["KRaft", smallKraftCluster({}, { records: 1 })],
])("all histories of a record and its consumer are allowed with %s", (_, model) => {
  const { excluded, pairs } = checkClientHistories(model as Model<DataPlane>, "orders-0")
  expect(excluded).toBeNull()
  expect(pairs).toBeGreaterThan(100)
})
