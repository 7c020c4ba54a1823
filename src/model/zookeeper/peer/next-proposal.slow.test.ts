import { describe, expect, test } from "vitest"
import { applied, change, leader, logged, model } from "../../../../test/helpers/clusters/lone-server.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { explore } from "../../../engine/index.ts"
import { zxid } from "../data/zxid.ts"

describe("a leader that has used all zxids of its epoch", () => {
  test("steps down", () => {
    const sound = model({ zxidsPerEpoch: 3 }, { transactions: 2 })
    const after = run(sound, sound.initial, ["ProposeWrite", leader])
    expect(canRun(sound, after, "ProposeWrite", leader)).toBe(false)
    expect(canRun(sound, after, "LeaderStepsDown", leader)).toBe(true)
  })

  test("with a wrong choice, continues in the next epoch and waits in vain for a commit", () => {
    const wrong = model({ zxidsPerEpoch: 3, zxidRollover: "goesOn" }, { transactions: 2 })
    const writes = [["ProposeWrite", leader] as const, ["ProposeWrite", leader] as const]
    const after = run(wrong, wrong.initial, ...writes, logged, logged)
    expect(after.peers[1]?.outstanding.map(({ txn }) => txn.zxid)).toEqual([zxid(2, 0)])
    expect(canRun(wrong, after, "LeaderStepsDown", leader)).toBe(false)
  })

  test("with that choice, runs end although a later leader uses the same zxids", () => {
    const budgets = { transactions: 6, serverCrashes: 2, timeouts: 1 }
    const wrong = model({ election: "oracle", zxidsPerEpoch: 3, zxidRollover: "goesOn" }, budgets, 3)
    expect(explore(wrong, [], { runs: 150, depth: 300, seed: 1 }).runs).toBe(150)
  })
})

describe("a multi that fails", () => {
  const multis = [change("multi"), change("multi"), change("create")]

  test.each([
    ["restoresParents", []],
    ["forgetsParents", ["/nodes/n0000000000"]],
  ] as const)("%s: names that exist are %j", (multiRollback, collisions) => {
    const lone = model({ multiRollback }, { nodeChanges: 3 })
    expect(run(lone, lone.initial, ...multis).history.quorum.collisions).toEqual(collisions)
  })

  test("makes the leader forget pending changes only until they are applied", () => {
    const lone = model({ multiRollback: "forgetsParents" }, { nodeChanges: 3 })
    const after = run(lone, lone.initial, change("multi"), change("multi"), logged, applied, change("create"))
    expect([after.history.quorum.collisions, after.peers[1]?.forgotten]).toEqual([[], []])
  })
})
