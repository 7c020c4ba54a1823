import { expect, test } from "vitest"
import { applyEffect, initialState } from "../../src/engine/index.ts"
import { zxid } from "../../src/model/zookeeper/data/zxid.ts"
import { type ZooKeeperState, zooKeeper, zooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { followersServeWhatIsDecided } from "./followers-serve-what-is-decided.ts"
import { serversAgree } from "./servers-agree.ts"

const initial = initialState(zooKeeper(zooKeeperConfig.parse({ zookeeper: { grain: "server", observers: 1 } })))
const txn = { zxid: zxid(5, 1), changes: {} }

test("only an observer may serve before it has applied an earlier epoch, and only if the rest is queued", () => {
  const behind = (id: number, commitQueue: readonly object[]): ZooKeeperState =>
    applyEffect(initial, ({ servers, peers, history }) => {
      history.zkCommitted.push(txn.zxid)
      Object.assign(servers[id] ?? {}, { currentEpoch: 6 })
      Object.assign(peers[id] ?? {}, { commitQueue })
    })
  expect(followersServeWhatIsDecided.broken(behind(4, [txn]))).toBeNull()
  expect(followersServeWhatIsDecided.broken(behind(4, []))).toEqual({ server: 4, zxid: txn.zxid })
  expect(followersServeWhatIsDecided.broken(behind(1, [txn]))).toEqual({ server: 1, zxid: txn.zxid })
})

test.each([
  [1, 2],
  [2, 1],
])("a transaction of server %i must be logged or queued on server %i, even during a multi", (has, lacks) => {
  const queued = (logQueue: readonly object[]): ZooKeeperState =>
    applyEffect(initial, ({ servers, peers }) => {
      Object.assign(servers[has] ?? {}, { log: [txn], lastProcessed: txn.zxid })
      Object.assign(servers[lacks] ?? {}, { lastProcessed: zxid(5, 2) })
      Object.assign(peers[lacks] ?? {}, { logQueue, partsApplied: 1 })
    })
  expect(serversAgree.broken(queued([txn]))).toBeNull()
  expect(serversAgree.broken(queued([]))).toEqual({
    what: "a transaction is missing",
    zxid: txn.zxid,
    servers: [has, lacks],
  })
})

test("two trees may differ during a multi, but not at the start of an epoch", () => {
  const differing = (partsApplied: number): ZooKeeperState =>
    applyEffect(initial, ({ servers, peers }) => {
      for (const id of [1, 2]) Object.assign(servers[id] ?? {}, { lastProcessed: zxid(5, 0) })
      Object.assign(servers[1]?.tree ?? {}, { nodes: {} })
      Object.assign(peers[1] ?? {}, { partsApplied })
    })
  expect(serversAgree.broken(differing(1))).toBeNull()
  expect(serversAgree.broken(differing(0))).toMatchObject({ what: "one zxid, two trees" })
})
