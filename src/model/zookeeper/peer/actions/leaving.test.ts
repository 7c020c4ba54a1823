import { expect, test } from "vitest"
import { canRun, run } from "../../../../../test/drivers/zookeeper.ts"
import { zooKeeperConfig } from "../../config.ts"
import { zooKeeper } from "../../model.ts"

const model = zooKeeper(
  zooKeeperConfig.parse({ clients: 0, zookeeper: { grain: "server" }, budgets: { serverCrashes: 4 } }),
)
const vote = (from: number, to: number) => ["HandleNotification", { from, to }] as const
const at = (server: number, action: string) => [action, { server }] as const
const atLeader = (action: string) => [action, { leader: 3, learner: 2 }] as const

test("a leader that has lost its follower does not wait for a voter whose election cannot end", () => {
  const alone = run(
    model,
    model.initial,
    ...[3, 2, 1].map((server) => at(server, "CrashServer")),
    ...[1, 3, 2].map((server) => at(server, "RestartServer")),
    vote(3, 1),
    vote(3, 2),
    at(2, "ConcludeElection"),
    vote(2, 3),
    at(3, "ConcludeElection"),
    at(2, "ConnectToLeader"),
    atLeader("HandleFollowerInfo"),
    at(2, "HandleLeaderInfo"),
    atLeader("HandleAckEpoch"),
    atLeader("SynchroniseLearner"),
    ...["HandleSynchronisation", "HandleNewLeader", "PrepareForNewLeader"].map((action) => at(2, action)),
    atLeader("HandleAck"),
    at(2, "CrashServer"),
  )
  expect(canRun(model, alone, "LeaderStepsDown", { leader: 3 })).toBe(false)
  const stuck = run(model, alone, vote(1, 3), vote(3, 1))
  expect(canRun(model, stuck, "ConcludeElection", { server: 1 })).toBe(false)
  expect(canRun(model, stuck, "LeaderStepsDown", { leader: 3 })).toBe(true)
})
