import { expect, test } from "vitest"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { zooKeeperConfig } from "../config.ts"
import { zooKeeper } from "../model.ts"

const modelOf = (zookeeper = {}, budgets = {}) =>
  zooKeeper(
    zooKeeperConfig.parse({
      clients: 0,
      zookeeper: { grain: "server", ...zookeeper },
      budgets: { serverCrashes: 2, ...budgets },
    }),
  )
const vote = (from: number, to: number) => ["HandleNotification", { from, to }] as const
const looksAgain = (server: number) => ["LearnerLeaves", { server }] as const
const restart = (server: number) =>
  [
    ["CrashServer", { server }],
    ["RestartServer", { server }],
  ] as const

test("votes on a dead connection get lost until one of its servers restarts", () => {
  const model = modelOf({}, { staleConnections: 1 })
  const lost = ["LoseVoteConnection", { server: 1, other: 2 }] as const
  const alone = run(model, model.initial, lost, ["CrashServer", { server: 3 }], looksAgain(1), looksAgain(2))
  expect([canRun(model, alone, ...vote(1, 2)), canRun(model, alone, ...vote(2, 1))]).toEqual([false, false])
  expect(canRun(model, run(model, alone, ...restart(1)), ...vote(1, 2))).toBe(true)
  expect(canRun(model, run(model, alone, ["RenewVoteConnection", { server: 1, other: 2 }]), ...vote(1, 2))).toBe(true)
})

test("keepalive is what renews a connection without a restart while faults last", () => {
  const kind = (electionKeepAlive: string) =>
    modelOf({ electionKeepAlive }, { staleConnections: 1 }).actions.find(({ name }) => name === "RenewVoteConnection")
      ?.kind
  expect([kind("off"), kind("on")]).toEqual(["healing", "protocol"])
})

test("without a budget, such a connection is never lost or renewed", () => {
  const model = modelOf()
  expect(canRun(model, model.initial, "LoseVoteConnection", { server: 1, other: 2 })).toBe(false)
  expect(model.actions.map(({ name }) => name)).not.toContain("RenewVoteConnection")
})

test("with wildcard addresses, a server that restarts hears a larger one only while that one looks for a leader", () => {
  const model = modelOf({ electionConnections: "toWildcard" })
  const small = run(model, model.initial, ...restart(1))
  expect([canRun(model, small, ...vote(1, 2)), canRun(model, small, ...vote(1, 3))]).toEqual([false, false])
  const looking = run(model, small, ["CrashServer", { server: 3 }], looksAgain(2))
  expect(canRun(model, looking, ...vote(1, 2))).toBe(true)
  const large = run(model, model.initial, ...restart(3))
  expect(canRun(model, large, ...vote(3, 1))).toBe(true)
})

test("a server that opens one connection after another is held up by one that is cut off", () => {
  const cut = (electionConnections: string) => {
    const model = modelOf({ electionConnections }, { cuts: 1 })
    const away = ["CutLink", { from: "zk3", to: "zk1", inFlight: "dropped" }] as const
    return canRun(model, run(model, model.initial, away, looksAgain(1)), ...vote(1, 2))
  }
  expect([cut("separate"), cut("oneAfterAnother")]).toEqual([true, false])
})
