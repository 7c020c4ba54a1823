import { describe, expect, test } from "vitest"
import { treesConverge } from "../../../../../properties/zookeeper/trees-converge.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { heal } from "../../../../engine/healing.ts"
import { initialState } from "../../../../engine/index.ts"
import { zooKeeperConfig } from "../../config.ts"
import { zooKeeper } from "../../model.ts"

describe.each(["zab", "server"])("with oracleWithEpoch and grain %s, a server with a later accepted epoch", (grain) => {
  /** Server 1 accepts epochs 2 and 3 from server 2, which then loses its disk and elects server 3 for epoch 2. */
  function settle(laterAcceptedEpoch: string) {
    const zookeeper = { grain, election: "oracleWithEpoch", laterAcceptedEpoch }
    const budgets = { serverCrashes: 4, timeouts: 1, serverDiskLosses: 1 }
    const model = zooKeeper(zooKeeperConfig.parse({ clients: 0, zookeeper, budgets }))
    const rejoined = run(
      model,
      initialState(model),
      ["CrashServer", { server: 2 }],
      ["LearnerTimesOut", { server: 1 }],
      ["RestartServer", { server: 2 }],
      ["ElectZooKeeperLeader", { leader: 2, voters: [1, 2] }],
      ["CrashServer", { server: 2 }],
      ["LearnerLeaves", { server: 1 }],
      ["RestartServer", { server: 2 }],
      ["ElectZooKeeperLeader", { leader: 2, voters: [1, 2] }],
      ["CrashServer", { server: 1 }],
      ["CrashServer", { server: 2 }],
      ["RestartServerWithoutDisk", { server: 2 }],
      ["LeaderStepsDown", { leader: 3 }],
      ["ElectZooKeeperLeader", { leader: 3, voters: [2, 3] }],
    )
    const { state, settled } = heal(model, rejoined, 500)
    expect(settled).toBe(true)
    return state
  }

  test("is locked out if the leader ignores that epoch", () => {
    expect(treesConverge.broken(settle("ignored"))).toEqual({ what: "not serving", server: 1 })
  })

  test("serves in a new epoch if the leader steps down", () => {
    const state = settle("stepsDown")
    expect(treesConverge.broken(state)).toBeNull()
    expect(state.servers[1]?.currentEpoch).toBe(4)
  })
})
