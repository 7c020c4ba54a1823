import { describe, expect, test } from "vitest"
import { zooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { checkClientHistories } from "./visible-to-clients.ts"

const small = { clients: 1, attachedTo: 1 }
const none = { serverCrashes: 0, writes: 0 }

/** Details that clients do not see, and that make the search long. */
const coarser = { election: "oracleWithEpoch", newLeaderSteps: "atOnce", snapshotTransfer: "atOnce" }

describe("all histories of a small ensemble are allowed", () => {
  test.each([
    ["a write and a watch", {}, { writes: 1, watches: 1 }],
    ["a node and an expiry", {}, { creates: 1, sessionExpiries: 1 }],
    ["a node, a watch and a close", {}, { creates: 1, closes: 1, watches: 1 }],
    ["a write, a watch and a crash", {}, { serverCrashes: 1, writes: 1, watches: 1 }],
    ["two clients, a write and a watch", { clients: 2 }, { writes: 1, watches: 1 }],
    ["grain zab", { zookeeper: { ...coarser, grain: "zab" } }, { writes: 1, watches: 1 }],
    ["grain server", { zookeeper: { ...coarser, grain: "server" } }, { writes: 1, watches: 1 }],
  ] as const)("%s", (_what, given, budgets) => {
    const config = zooKeeperConfig.parse({ ...small, ...given, budgets: { ...none, ...budgets } })
    const { excluded, pairs } = checkClientHistories(config)
    expect(excluded).toBeNull()
    expect(pairs).toBeGreaterThan(20)
  })
})

describe("with a wrong choice, some are not", () => {
  test("a response before the event that should come first", () => {
    const zookeeper = { watches: "replyFirst" }
    const { excluded } = checkClientHistories(
      zooKeeperConfig.parse({ ...small, zookeeper, budgets: { ...none, writes: 1, watches: 1 } }),
    )
    expect(excluded?.at(-1)).toContain('"f":"set","type":"ok"')
  })

  test("an operation that runs after the end of its session", () => {
    const zookeeper = { ...coarser, grain: "server", closingSessions: "accepted" }
    const { excluded } = checkClientHistories(
      zooKeeperConfig.parse({ ...small, zookeeper, budgets: { ...none, closes: 1 } }),
    )
    expect(excluded?.at(-1)).toContain('"f":"create","type":"ok"')
  })
})
