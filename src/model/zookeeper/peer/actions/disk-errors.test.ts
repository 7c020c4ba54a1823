import { expect, test } from "vitest"
import { scripted } from "../../../../../test/helpers/clusters/scripted-ensemble.ts"
import { leaderServer } from "../../leaders.ts"

test.each([
  ["exits", 3],
  ["goesOn", 0],
] as const)("a follower that cannot truncate its log and %s later serves %i of 3 nodes", (failedTruncation, count) => {
  const { now, take, settle } = scripted({
    zookeeper: { failedTruncation, commitLogCount: 1, snapCount: 2 },
    budgets: { serverCrashes: 2, truncationErrors: 1, transactions: 3, nodeChanges: 3 },
  })
  const server = leaderServer(now()) ?? 0
  take("ProposeWrite", { leader: server })
  settle()
  take("ProposeWrite", { leader: server })
  take("LogTransaction", { server })
  take("CrashServer", { server })
  settle()
  const leader = leaderServer(now())
  take("RestartServer", { server })
  settle("HandleSynchronisation")
  take("FailToTruncate", { server })
  if (failedTruncation === "exits") take("RestartServer", { server })
  for (const _ of [1, 2, 3]) {
    take("ProposeNodeChange", { leader, change: "create" })
    settle("FindLeader")
  }
  settle()
  take("ProposeWrite", { leader })
  settle()
  take("CrashServer", { server })
  take("RestartServer", { server })
  settle()
  expect(now().servers[server]).toMatchObject({ role: "following", tree: { nodes: { "/nodes": { creates: count } } } })
})

test.each([
  [{}, { sessions: 0, hasPzxid: true }],
  [{ sessionProgress: "zxidFirst" }, { sessions: 1, hasPzxid: true }],
  [{ replay: "withoutSessionPzxid" }, { sessions: 0, hasPzxid: false }],
] as const)("with %j, a snapshot during the end of a session restores %j", (rules, expected) => {
  const { now, take, settle } = scripted({
    servers: 1,
    clients: 1,
    attachedTo: 1,
    zookeeper: { observers: 1, ...rules },
    budgets: { creates: 1, clientCrashes: 1, snapshots: 1 },
  })
  const client = "client1"
  const server = 2
  take("ClientCreates", { client, mode: "ephemeral" })
  settle()
  take("CrashClient", { client })
  settle("ApplyCommitted")
  if ("sessionProgress" in rules) take("BeginSnapshotBeforeSessions", { server })
  else take("BeginSnapshot", { server, pause: "afterTheParents" })
  settle("FinishSnapshot")
  for (const action of ["FinishSnapshot", "CrashServer", "RestartServer"]) take(action, { server })
  settle()
  const [leaders, own] = [1, server].map((id) => now().servers[id]?.tree)
  expect({
    sessions: Object.keys(own?.sessions ?? {}).length,
    hasPzxid: own?.nodes["/nodes"]?.pzxid === leaders?.nodes["/nodes"]?.pzxid,
  }).toEqual(expected)
})

test.each([
  ["startsEmpty", true],
  ["ignoresLog", false],
] as const)("a server without snapshots that %s has its logged write: %s", (missingSnapshot, hasWrite) => {
  const budgets = { transactions: 1, serverSnapshotLosses: 1 }
  const { now, take, settle } = scripted({ servers: 1, zookeeper: { missingSnapshot }, budgets })
  take("ProposeWrite", { leader: 1 })
  settle()
  for (const action of ["CrashServer", "RestartServerWithoutSnapshots"]) take(action, { server: 1 })
  const { lastProcessed, log } = now().servers[1] ?? {}
  expect([lastProcessed !== 0, log?.length]).toEqual([hasWrite, 1])
})
