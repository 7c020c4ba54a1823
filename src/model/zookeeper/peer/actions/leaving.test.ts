import { expect, test } from "vitest"
import { canRun, run } from "../../../../../test/helpers/clusters/zookeeper.ts"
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

const withServers = (servers: number): typeof model =>
  zooKeeper(
    zooKeeperConfig.parse({
      servers,
      clients: 0,
      zookeeper: { grain: "server" },
      inFlight: "either",
      budgets: { serverCrashes: 5, transactions: 1, staleConnections: 3 },
    }),
  )
const loseVotes = (server: number, other: number) => ["LoseVoteConnection", { server, other }] as const

test("a follower gives up on a restarted leader that it found by stale votes", () => {
  const three = withServers(3)
  const waiting = run(
    three,
    three.initial,
    at(1, "CrashServer"),
    at(1, "RestartServer"),
    ["ProposeWrite", { leader: 3 }],
    at(3, "LogTransaction"),
    vote(1, 2),
    vote(1, 3),
    at(2, "CrashServer"),
    at(3, "CrashServer"),
    vote(3, 1),
    at(3, "RestartServer"),
    vote(2, 1),
    vote(3, 1),
  )
  expect(canRun(three, waiting, "LearnerLeaves", { server: 1 })).toBe(false)
  const left = run(three, waiting, vote(1, 3), at(1, "LearnerLeaves"))
  const elected = run(three, left, vote(1, 3), vote(3, 1), vote(1, 3), at(3, "ConcludeElection"))
  expect(elected.peers[3]?.state).toBe("leading")
})

test("a follower gives up on a server that never receives its vote", () => {
  const three = withServers(3)
  const waiting = run(
    three,
    three.initial,
    ...[1, 2, 3].map((server) => at(server, "CrashServer")),
    ...[1, 3].map((server) => at(server, "RestartServer")),
    vote(3, 1),
    at(1, "ConcludeElection"),
  )
  expect(canRun(three, waiting, "LearnerLeaves", { server: 1 })).toBe(false)
  expect(canRun(three, run(three, waiting, loseVotes(1, 3)), "LearnerLeaves", { server: 1 })).toBe(true)
})

test("a leader gives up on voters that never learn of their quorum", () => {
  const five = withServers(5)
  const waiting = run(
    five,
    five.initial,
    ...[1, 2, 3, 4, 5].map((server) => at(server, "CrashServer")),
    ...[1, 2, 5].map((server) => at(server, "RestartServer")),
    ...[1, 2].flatMap((server) => [vote(5, server), vote(server, 5)]),
    at(5, "ConcludeElection"),
    loseVotes(1, 5),
    loseVotes(2, 5),
  )
  expect(canRun(five, waiting, "LeaderStepsDown", { leader: 5 })).toBe(false)
  expect(canRun(five, run(five, waiting, loseVotes(1, 2)), "LeaderStepsDown", { leader: 5 })).toBe(true)
})
