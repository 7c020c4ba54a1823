import { expect, test } from "vitest"
import { canRun, connecting, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { authoritativeTree } from "../authoritative-tree.ts"
import { zooKeeperConfig } from "../config.ts"
import { zooKeeper } from "../model.ts"
import { createOperation } from "../peer/actions/node-changes.ts"
import type { ZooKeeperState } from "../state.ts"

const budgets = { locks: 4, abandonedSessions: 1, sessionExpiries: 1, cuts: 1, closes: 1 }
const [one, two] = ["client1", "client2"] as const
const modelWith = (lockOwner: string) =>
  zooKeeper(zooKeeperConfig.parse({ servers: 1, clients: 2, attachedTo: 1, zookeeper: { lockOwner }, budgets }))
const locking = (client: string) =>
  [
    ["ClientLocks", { client }],
    ["ServeRequest", { client, server: 1 }],
    ["ClientReceives", { client }],
  ] as const
const holders = ({ zkClients }: ZooKeeperState) => Object.keys(zkClients).filter((name) => zkClients[name]?.holdsLock)

test("one of two clients gets the lock", () => {
  const model = modelWith("session")
  expect(holders(run(model, model.initial, ...locking(one), ...locking(two)))).toEqual([one])
})

test("a client with a new session waits for its old one, unless it goes by its name", () => {
  const holdersAfter = (lockOwner: string) => {
    const model = modelWith(lockOwner)
    const renewed = run(
      model,
      model.initial,
      ...locking(one),
      ["AbandonSession", { client: one }],
      ...connecting(one, 1),
    )
    expect(holders(renewed)).toEqual([])
    const again = run(model, renewed, ...locking(one))
    return holders(run(model, again, ["ExpireLostSession", { client: one }], ...locking(two)))
  }
  expect(holdersAfter("session")).toEqual([two])
  expect(holdersAfter("client")).toEqual([one, two])
})

test("a client that is cut off gives up its lock before its session expires, and one that stands still does not", () => {
  const model = modelWith("session")
  const locked = run(model, model.initial, ...locking(one))
  const expired = run(model, locked, ["ExpireSession", { client: one }], ...locking(two))
  expect(holders(expired)).toEqual([one, two])
  const cut = run(model, locked, ["CutLink", { from: one, to: "zk1", inFlight: "dropped" }])
  expect(holders(run(model, cut, ["ExpireLostSession", { client: one }]))).toEqual([])
})

test("locks and abandoned sessions are possible only where a budget allows them", () => {
  const model = zooKeeper(zooKeeperConfig.parse({ attachedTo: 1 }))
  expect(canRun(model, model.initial, "ClientLocks", { client: one })).toBe(false)
  expect(canRun(model, model.initial, "AbandonSession", { client: one })).toBe(false)
})

test("a client that closes its session gives up the lock", () => {
  const model = modelWith("session")
  const closed = run(model, model.initial, ...locking(one), ["ClientCloses", { client: one }])
  expect(holders(run(model, closed, ["ServeRequest", { client: one, server: 1 }], ...locking(two)))).toEqual([two])
})

test("clients outside the model do not delete the lock", () => {
  const model = modelWith("session")
  expect(createOperation("delete", authoritativeTree(run(model, model.initial, ...locking(one))))).toBeNull()
})
