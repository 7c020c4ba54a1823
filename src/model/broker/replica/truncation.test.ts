import { describe, expect, test } from "vitest"
import { replicasAgree } from "../../../../properties/kafka/replicas-agree.ts"
import {
  clusterOf,
  controllerOf,
  recordsAt,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"

const generations = ["fetch", "kip320", "kip279", "kip101", "highWatermark"]
const produce = ["Produce", { client: 1, partition: "orders-0", acks: "1" }] as const

/**
 * A leader appends a record that no follower replicates, and crashes. Another leader appends another record at the same
 * offset. Then the first one returns.
 */
function diverged(truncation: string) {
  const model = clusterOf(
    { ...threeReplicas({ truncation, brokers: 4 }), start: "restarted" },
    { brokerCrashes: 1, records: 3 },
  )
  const slow = ({ action }: { readonly action: string }) => action === "HandleFetch"
  const common = runUntil(model, run(model, model.initial, produce))
  const leader = storedState(common, "orders-0")?.leader ?? 0
  const alone = runUntil(model, run(model, common, produce), { hold: slow })
  expect(recordsAt(alone, leader, "orders-0")).toEqual([1, 2])
  const replaced = runUntil(model, run(model, alone, ["CrashBroker", { broker: leader }]))
  const next = storedState(replaced, "orders-0")?.leader ?? 0
  expect(next).not.toBe(leader)
  const rewritten = runUntil(model, run(model, replaced, produce))
  expect(recordsAt(rewritten, next, "orders-0")).toEqual([1, 3])
  expect(recordsAt(rewritten, leader, "orders-0")).toEqual([1, 2])
  return runUntil(model, rewritten, { healing: true })
}

describe.each(generations)("truncation by %s", (truncation) => {
  test("brings a former leader back in sync", () => {
    const healed = diverged(truncation)
    expect(clusterHeals.broken(healed)).toBeNull()
    expect(replicasAgree.broken(healed)).toBeNull()
    for (const broker of [1, 2, 3]) expect(recordsAt(healed, broker, "orders-0")).toEqual([1, 3])
    expect(storedState(healed, "orders-0")?.isr).toHaveLength(3)
  })
})

test("without truncation the replicas differ for ever", () => {
  expect(replicasAgree.broken(diverged("none"))).toMatchObject({ offset: 1 })
})

test("the response to a fetch from an earlier epoch is ignored", () => {
  const model = clusterOf({ ...threeReplicas(), start: "restarted" }, { preferredElections: 1, records: 1 })
  const held = runUntil(model, run(model, model.initial, produce), {
    hold: ({ action, choice }) => action === "HandleFetchResponse" && (choice as { follower: number }).follower === 3,
  })
  expect(held.fetchChannels["broker2>broker3"]).toMatchObject([{ kind: "FetchResponse", leaderEpoch: 0 }])
  const moved = runUntil(
    model,
    run(model, held, ["ElectPreferredLeader", { broker: controllerOf(held), partition: "orders-0" }]),
    {
      hold: ({ action, choice }) => action === "HandleFetchResponse" && (choice as { follower: number }).follower === 3,
    },
  )
  expect(moved.replicas["3/orders-0"]).toMatchObject({ leader: 1, leaderEpoch: 1, log: [] })
  const late = run(model, moved, ["HandleFetchResponse", { follower: 3, leader: 2, partition: "orders-0" }])
  expect(late.replicas["3/orders-0"]).toEqual(moved.replicas["3/orders-0"])
  expect(clusterHeals.broken(runUntil(model, late))).toBeNull()
})
