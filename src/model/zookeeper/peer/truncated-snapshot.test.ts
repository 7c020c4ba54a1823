import { describe, expect, test } from "vitest"
import { scripted } from "../../../../test/helpers/clusters/scripted-ensemble.ts"
import { zxid } from "../data/zxid.ts"

type Rules = NonNullable<Parameters<typeof scripted>[0]["zookeeper"]>

/** Server 3 has the uncommitted 1:3 in a snapshot from SNAP, and perhaps 1:4 in its log. Server 4 is elected without them. */
function withUncommittedSnapshot(rules: Rules, hasLog: boolean) {
  const ensemble = scripted({
    servers: 5,
    zookeeper: { electors: "anyQuorum", bootEpoch: "fromLog", truncatedLog: "exact", ...rules },
    budgets: { serverCrashes: 8, serverDiskLosses: 2, transactions: 2 },
  })
  const { take } = ensemble
  const each = (action: string, ...servers: number[]) => {
    for (const server of servers) take(action, { server })
  }
  for (const _ of [1, 2]) take("ProposeWrite", { leader: 5 })
  each("HandleProposal", 1)
  each("LogTransaction", 1, 5, 5)
  each("CrashServer", 3, 5)
  each("RestartServerWithoutDisk", 3)
  each("LearnerLeaves", 1, 2, 4)
  take("ElectZooKeeperLeader", { leader: 1, voters: [1, 2, 3] })
  take("SynchroniseLearner", { leader: 1, learner: 3 })
  if (rules.snapshotTransfer === "fuzzy") take("SendSnapshot", { leader: 1, learner: 3 })
  for (const action of ["HandleSynchronisation", "HandleNewLeader"]) each(action, 3)
  each("CrashServer", 1, 3)
  each("RestartServer", 3)
  each("LearnerLeaves", 2)
  if (hasLog) {
    each("RestartServer", 5)
    take("ElectZooKeeperLeader", { leader: 5, voters: [2, 3, 5] })
    take("SynchroniseLearner", { leader: 5, learner: 3 })
    for (const action of ["HandleSynchronisation", "HandleProposal", "HandleCommit", "HandleNewLeader"]) each(action, 3)
    each("CrashServer", 5, 3)
    each("RestartServer", 3)
    each("LearnerLeaves", 2)
  }
  expect(ensemble.now().servers[3]).toMatchObject({ snapshotZxid: zxid(1, 3), log: { length: hasLog ? 1 : 0 } })
  each("RestartServerWithoutDisk", 1)
  take("ElectZooKeeperLeader", { leader: 4, voters: [1, 2, 4] })
  take("FindLeader", { leader: 4, learner: 3 })
  return ensemble
}

describe.each([
  ["atOnce", false],
  ["atOnce", true],
  ["fuzzy", false],
  ["fuzzy", true],
] as const)("a learner with an uncommitted write in its snapshot (%s, later log: %s)", (snapshotTransfer, hasLog) => {
  describe.each([
    ["loaded", 1],
    ["passedOver", 0],
  ] as const)("under %s serves version %i", (snapshotAfterTruncation, version) => {
    const serving = { role: "following", tree: { nodes: { "/shared": { version } } }, log: [] }
    const start = () => withUncommittedSnapshot({ snapshotTransfer, snapshotAfterTruncation }, hasLog)

    test("after it has synchronised", () => {
      const { now, settle } = start()
      settle()
      expect(now().servers[3]).toMatchObject(serving)
    })

    test.each(["HandleNewLeader", "PrepareForNewLeader"])("after a crash before %s", (action) => {
      const { now, take, settle } = start()
      settle(action)
      take("CrashServer", { server: 3 })
      settle("LeaderStepsDown")
      take("RestartServer", { server: 3 })
      settle()
      expect(now().servers[3]).toMatchObject(serving)
    })
  })
})
