import { describe, expect, test } from "vitest"
import { scripted } from "../../../../test/helpers/clusters/scripted-ensemble.ts"
import { zxid } from "../data/zxid.ts"

type Rules = NonNullable<Parameters<typeof scripted>[0]["zookeeper"]>

function ensembleOf(servers: number, rules: Rules = {}) {
  const zookeeper = { electors: "anyQuorum", newLeaderSteps: "atOnce", snapshotTransfer: "atOnce", ...rules } as const
  const ensemble = scripted({ servers, zookeeper, budgets: { serverCrashes: 20, timeouts: 9, nodeChanges: 9 } })
  const each = (action: string, ...ids: number[]) => {
    for (const server of ids) ensemble.take(action, { server })
  }
  return {
    ...ensemble,
    each,
    create: (leader: number) => ensemble.take("ProposeNodeChange", { leader, change: "create" }),
    synchronise(leader: number, learner: number) {
      for (const action of ["FindLeader", "SynchroniseLearner"]) ensemble.take(action, { leader, learner })
      each("HandleSynchronisation", learner)
    },
    /** The zxids that have created the nodes which a server serves. */
    served: (id: number) =>
      Object.entries(ensemble.now().servers[id]?.tree.nodes ?? {}).flatMap(([path, { czxid }]) =>
        path.startsWith("/nodes/") ? [czxid] : [],
      ),
  }
}

/** The leader logs a write alone and crashes. The others commit 2:1, which it then gets by SNAP. */
function afterSnap(ensemble: ReturnType<typeof ensembleOf>, leader: number) {
  const { each, create, settle } = ensemble
  create(leader)
  each("LogTransaction", leader)
  each("CrashServer", leader)
  settle()
  create(leader - 1)
  settle()
  each("RestartServer", leader)
  settle()
  return ensemble
}

test.each([
  ["throughNext", [zxid(2, 1), zxid(3, 1)]],
  ["exact", [zxid(2, 1), zxid(4, 1)]],
] as const)(
  "with truncatedLog %s, a server that is truncated to its snapshot serves %j for good",
  (truncatedLog, nodes) => {
    const { each, create, take, settle, served, now } = afterSnap(ensembleOf(3, { truncatedLog }), 3)
    each("LearnerTimesOut", 1, 3)
    take("LeaderStepsDown", { leader: 2 })
    take("ElectZooKeeperLeader", { leader: 3, voters: [1, 3] })
    settle()
    create(3)
    each("LogTransaction", 3)
    each("CrashServer", 3)
    settle()
    each("RestartServer", 3)
    settle()
    create(now().servers[1]?.leader ?? 1)
    settle()
    each("CrashServer", 3)
    each("RestartServer", 3)
    settle()
    expect([served(2), served(3)]).toEqual([[zxid(2, 1), zxid(4, 1)], nodes])
  },
)

test.each([
  ["kept", [zxid(1, 3), zxid(3, 1)]],
  ["dropped", [zxid(2, 1), zxid(3, 1)]],
] as const)(
  "with logBeforeSync %s, a leader that once got SNAP leaves a late server with %j",
  (logBeforeSync, nodes) => {
    const ensemble = ensembleOf(5, { logBeforeSync })
    const { each, create, take, settle, served } = ensemble
    each("CrashServer", 1)
    afterSnap(ensemble, 5)
    each("CrashServer", 4)
    each("LearnerLeaves", 2, 3, 5)
    take("ElectZooKeeperLeader", { leader: 5, voters: [2, 3, 5] })
    settle()
    create(5)
    settle()
    each("RestartServer", 1)
    settle()
    expect([served(5), served(1)]).toEqual([[zxid(2, 1), zxid(3, 1)], nodes])
  },
)

describe("a follower that has applied writes after TRUNC, and has left before NEWLEADER", () => {
  /** Server 1 has 1:3 in its log, and 1:4 and 1:5 only in memory. The leader has applied 1:3. */
  function interrupted(rules: Rules = {}) {
    const ensemble = ensembleOf(3, rules)
    const { each, create, settle, synchronise } = ensemble
    create(3)
    settle()
    for (const _ of [1, 2]) create(3)
    settle("ApplyCommitted")
    each("LearnerTimesOut", 1)
    synchronise(3, 1)
    for (const action of ["HandleProposal", "HandleCommit", "HandleProposal", "HandleCommit"]) each(action, 1)
    each("LearnerTimesOut", 1)
    return ensemble
  }

  test("exits at a TRUNC beyond its log", () => {
    const { each, synchronise, now } = interrupted()
    each("ApplyCommitted", 3)
    synchronise(3, 1)
    expect(now().servers[1]?.up).toBe(false)
  })

  test.each([
    [{}, false, 0],
    [{ zxidGaps: "accepted" }, true, 2],
    [{ incompleteTruncation: "cleared" }, true, 4],
  ] as const)("with %j starts again: %s, and has %i nodes", (rules, isUp, count) => {
    const { each, create, settle, served, now } = interrupted(rules)
    each("ApplyCommitted", 3, 3)
    settle()
    create(3)
    settle()
    each("CrashServer", 1)
    each("RestartServer", 1)
    expect([now().servers[1]?.up, served(1).length]).toEqual([isUp, count])
  })
})
