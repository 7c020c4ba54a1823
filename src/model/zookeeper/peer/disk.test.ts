import { describe, expect, test } from "vitest"
import { applied, change, leader, logged, model, server } from "../../../../test/helpers/clusters/lone-server.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { zxid } from "../data/zxid.ts"

describe("a snapshot that is written during other work", () => {
  const lone = model({}, { nodeChanges: 2, snapshots: 1, serverCrashes: 1 })
  const begun = run(lone, lone.initial, change("create"), logged, applied, change("delete"), logged, [
    "BeginSnapshot",
    { server: 1, pause: "afterTheParents" },
  ])

  test("contains the children that its parents had at the start, in their latest version", () => {
    const after = run(lone, begun, applied, ["FinishSnapshot", server])
    const { snapshot, snapshotZxid, log } = after.servers[1] ?? {}
    expect(Object.keys(snapshot?.nodes ?? {}).sort()).toEqual(["/", "/nodes", "/shared"])
    expect([snapshot?.nodes["/nodes"]?.creates, snapshotZxid, log?.map((txn) => txn.zxid)]).toEqual([
      1,
      zxid(1, 3),
      [zxid(1, 4)],
    ])
  })

  test("does not count before it is complete", () => {
    const after = run(lone, begun, ["CrashServer", server], ["RestartServer", server])
    expect(after.servers[1]).toMatchObject({ snapshotZxid: zxid(1, 2), lastProcessed: zxid(1, 4) })
    expect(canRun(lone, after, "FinishSnapshot", server)).toBe(false)
  })

  test("is only complete once the log contains its transactions", () => {
    const loose = model({ observers: 1 }, { transactions: 1, snapshots: 1 })
    const observed = run(
      loose,
      loose.initial,
      ["ProposeWrite", leader],
      logged,
      ["HandleInform", { server: 2 }],
      ["BeginSnapshot", { server: 2, pause: "atTheBeginning" }],
      ["ApplyCommitted", { server: 2 }],
    )
    expect(canRun(loose, observed, "FinishSnapshot", { server: 2 })).toBe(false)
    const written = run(loose, observed, ["LogTransaction", { server: 2 }])
    expect(canRun(loose, written, "FinishSnapshot", { server: 2 })).toBe(true)
  })
})

test("a multi that counts after its first change is applied completely before its server returns to LOOKING", () => {
  const lone = model({ multiProgress: "firstChange", zxidsPerEpoch: 3 }, { nodeChanges: 1 })
  const half = run(lone, lone.initial, change("multi"), logged, applied)
  expect(half.servers[1]?.tree.nodes["/nodes/once"]).toBeUndefined()
  const after = run(lone, half, ["LeaderStepsDown", leader])
  expect(after.servers[1]?.tree.nodes["/nodes/once"]).toBeDefined()
})

describe("a server without its snapshots", () => {
  const budgets = { serverCrashes: 1, serverSnapshotLosses: 1 }
  const crashed = (missingSnapshot: "refused" | "startsEmpty") => {
    const lone = model({ missingSnapshot: missingSnapshot }, budgets)
    return { lone, state: run(lone, lone.initial, ["CrashServer", server]) }
  }

  test("does not start", () => {
    const { lone, state } = crashed("refused")
    expect(canRun(lone, state, "RestartServerWithoutSnapshots", server)).toBe(false)
  })

  test("with a wrong choice, starts with its log alone", () => {
    const { lone, state } = crashed("startsEmpty")
    const after = run(lone, state, ["RestartServerWithoutSnapshots", server])
    expect(Object.keys(after.servers[1]?.tree.nodes ?? {})).toEqual(["/"])
  })
})

test("a learner whose leader's snapshot was never written starts from its older one", () => {
  const budgets = { serverCrashes: 1, serverSnapshotLosses: 1, transactions: 3, timeouts: 1 }
  const far = { observers: 1, commitLogCount: 1, logOnDisk: "tooLarge", snapshotTransfer: "atOnce" } as const
  const restarted = (learnerSnapshot: "synced" | "unsynced") => {
    const pair = model({ ...far, learnerSnapshot }, budgets)
    const observer = { server: 2 }
    const crashed = run(
      pair,
      pair.initial,
      ["LearnerTimesOut", observer],
      ...[1, 2, 3].flatMap(() => [["ProposeWrite", leader] as const, logged, applied]),
      ["FindLeader", { leader: 1, learner: 2 }],
      ["SynchroniseLearner", { leader: 1, learner: 2 }],
      ["HandleSynchronisation", observer],
      ["HandleNewLeader", observer],
      ["CrashServer", observer],
    )
    return { pair, crashed }
  }
  const lost = ["RestartServerWithoutLeadersSnapshot", { server: 2 }] as const
  const { pair, crashed } = restarted("unsynced")
  expect(crashed.servers[2]?.snapshotZxid).toBe(zxid(1, 5))
  expect(run(pair, crashed, lost).servers[2]?.snapshotZxid).toBe(zxid(1, 2))
  const sound = restarted("synced")
  expect(canRun(sound.pair, sound.crashed, ...lost)).toBe(false)
})
