import { expect, test } from "vitest"
import { zooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { checkClientHistories } from "./visible-to-clients.ts"

const budgets = { serverCrashes: 0, writes: 0, creates: 1, sessionExpiries: 1, watches: 1 }
const twoClients = { clients: 2, attachedTo: 1, budgets }

test("all histories of two clients, a node, a watch and an expiry are allowed", () => {
  expect(checkClientHistories(zooKeeperConfig.parse(twoClients)).excluded).toBeNull()
})

test("some are not if ephemeral nodes remain after the end of their session", () => {
  const zookeeper = { sessionEnd: "keepsEphemerals" }
  const { excluded } = checkClientHistories(zooKeeperConfig.parse({ ...twoClients, zookeeper }))
  expect(excluded?.at(-1)).toContain('"children":["client1"]')
})

test("all histories of a write and a crash with grain zab are allowed", () => {
  const zookeeper = { grain: "zab", election: "oracleWithEpoch", newLeaderSteps: "atOnce", snapshotTransfer: "atOnce" }
  const config = { clients: 1, attachedTo: 1, zookeeper, budgets: { serverCrashes: 1, writes: 1 } }
  expect(checkClientHistories(zooKeeperConfig.parse(config)).excluded).toBeNull()
})
