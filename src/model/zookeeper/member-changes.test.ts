import { expect, test } from "vitest"
import { noSplitBrainInZooKeeper } from "../../../properties/zookeeper/no-split-brain-in-zookeeper.ts"
import { treesConverge } from "../../../properties/zookeeper/trees-converge.ts"
import { canRun, run } from "../../../test/helpers/clusters/zookeeper.ts"
import { zooKeeperConfig } from "./config.ts"
import { describeViolation } from "./descriptions/violations.ts"
import { isSupported } from "./leaders.ts"
import { zooKeeper } from "./model.ts"
import { includesQuorum } from "./quorums.ts"

const byMajority = { behaviour: { electionQuorum: "majority", writeQuorum: "majority" } } as const

const budgets = { memberChanges: 5, cuts: 1, serverCrashes: 2 }
const five = [1, 2, 3, 4, 5]
const growing = zooKeeper(zooKeeperConfig.parse({ newMembers: five, clients: 0, budgets }))
const anyList = zooKeeper(zooKeeperConfig.parse({ budgets }))
const restart = (server: number, members: readonly number[] = five) =>
  ["RestartServerWithMembers", { server, members }] as const
const elect = (leader: number, ...voters: number[]) => ["ElectZooKeeperLeader", { leader, voters }] as const
const join = (server: number) => ["FollowerJoins", { server, leader: 3 }] as const

test("a new server starts only with the new list, and nobody misses it before", () => {
  expect(canRun(growing, growing.initial, "RestartServer", { server: 4 })).toBe(false)
  expect(treesConverge.broken(growing.initial)).toBeNull()
  expect(run(growing, growing.initial, restart(4), join(4)).servers[4]?.tree).toEqual(growing.initial.servers[3]?.tree)
})

test("a majority of the new list elects a leader while one of the old list still has its own", () => {
  const before = run(growing, growing.initial, restart(4), restart(5), restart(1))
  const after = run(growing, before, elect(1, 1, 4, 5))
  expect([1, 3].map((leader) => isSupported(after, leader, byMajority))).toEqual([true, true])
  const [action, choice] = elect(1, 1, 4, 5)
  const where = noSplitBrainInZooKeeper.broken(before, after, { action, choice })
  expect(where).toMatchObject({ what: "a minority elects" })
  const describeIn = (state: typeof after) =>
    describeViolation(state, where ?? {}, noSplitBrainInZooKeeper.name, "server")
  expect(describeIn(after)).toBe(
    "Server 1 leads with a majority of its own list of members (1,2,3,4,5), but server 3 also leads, with a majority of its own list (1,2,3).",
  )
  expect(describeIn(run(growing, after, ["CrashServer", { server: 3 }]))).toContain(
    "but servers 2 and 3 can elect another leader",
  )
})

test("a majority of the old list is a quorum until the rest can elect a leader", () => {
  const isOld = (id: number) => id === 2 || id === 3
  const one = run(growing, growing.initial, restart(1))
  expect(includesQuorum(one.servers, "majority", isOld)).toBe(true)
  expect(includesQuorum(run(growing, one, restart(4), restart(5)).servers, "majority", isOld)).toBe(false)
})

test("a server joins a leader only if a majority of its own list is with that leader", () => {
  expect(canRun(growing, run(growing, growing.initial, restart(1)), ...join(1))).toBe(false)
  expect(canRun(growing, run(growing, growing.initial, restart(4), join(4), restart(1)), ...join(1))).toBe(true)
})

test("a leader does not count a follower that it does not list", () => {
  const joined = run(growing, growing.initial, restart(4), join(4))
  const left = run(growing, joined, ["CrashServer", { server: 1 }], ["CrashServer", { server: 2 }])
  expect(isSupported(left, 3, byMajority)).toBe(false)
})

test("a server neither joins nor elects one that it does not list", () => {
  const apart = run(anyList, anyList.initial, restart(1, [1, 2]))
  expect(canRun(anyList, apart, ...join(1))).toBe(false)
  const looking = run(anyList, apart, restart(3, [1, 3]))
  expect(canRun(anyList, looking, ...elect(3, 1, 3))).toBe(false)
})

test("finer levels of detail have no such restart", () => {
  const { actions, initial } = zooKeeper(
    zooKeeperConfig.parse({ newMembers: five, zookeeper: { grain: "zab" }, budgets }),
  )
  expect(actions.map(({ name }) => name)).not.toContain("RestartServerWithMembers")
  expect(Object.keys(initial.servers)).toHaveLength(3)
})
