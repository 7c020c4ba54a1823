import { castDraft } from "immer"
import { expect, test } from "vitest"
import { zooKeeperConfig } from "../config.ts"
import { zxid } from "../data/zxid.ts"
import { zooKeeper } from "../model.ts"
import type { ZkServer } from "../state.ts"
import { shownZxid } from "./reads.ts"

test("a new leader that hides its epoch shows the last transaction, even after a snapshot", () => {
  const config = zooKeeperConfig.parse({ servers: 1, zookeeper: { newEpochZxid: "hidden" } })
  const { initial } = zooKeeper(config)
  const before = initial.servers[1] as ZkServer
  const leader = { ...before, lastProcessed: zxid(2, 0), snapshotZxid: zxid(2, 0), log: [] }
  expect(shownZxid(castDraft(initial), leader, config.zookeeper)).toBe(before.lastProcessed)
})
