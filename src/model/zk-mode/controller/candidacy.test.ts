import { describe, expect, test } from "vitest"
import { clusterOf, isOf, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import type { Step } from "../../../engine/index.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"

const elected = (state: ClusterState): number | undefined => metadataInZooKeeper(state).controller?.broker

const isRequestOf =
  (broker: number) =>
  ({ action, choice }: Step): boolean =>
    action === "ServeRequest" && (choice as { readonly client: string }).client === `broker${broker}`

/** Broker 1 crashes, and brokers 2 and 3 stand. Broker 2 wins while the request of broker 3 is in flight. */
function withDelayedLoser(behaviour: Record<string, unknown> = {}) {
  const model = clusterOf(threeReplicas(behaviour, 0), { brokerCrashes: 2 })
  const crashed = run(
    model,
    model.initial,
    ["CrashBroker", { broker: 1 }],
    ["ExpireLostSession", { client: "broker1" }],
  )
  const standing = run(
    model,
    crashed,
    ["HandleZooKeeper", { broker: 3 }],
    ["ServeRequest", { server: 1, client: "broker3" }],
    ["HandleZooKeeper", { broker: 3 }],
  )
  const won = runUntil(model, standing, { hold: isRequestOf(3) })
  expect(elected(won)).toBe(2)
  const loseWinner = (state: ClusterState): ClusterState =>
    runUntil(model, run(model, state, ["CrashBroker", { broker: 2 }], ["ExpireLostSession", { client: "broker2" }]))
  return { model, won, loseWinner }
}

describe("a broker that loses an election", () => {
  test("does not stand again if the winner is gone before it has set its watch", () => {
    const { model, won, loseWinner } = withDelayedLoser()
    const rest = loseWinner(won)
    expect(metadataInZooKeeper(rest)).toMatchObject({ controller: null, brokers: { 3: expect.any(Number) } })
    expect(clusterHeals.broken(runUntil(model, rest, { healing: true })), "once a broker starts").toBeNull()
  })

  test("stands again if the winner goes later", () => {
    const { model, won, loseWinner } = withDelayedLoser()
    expect(elected(loseWinner(runUntil(model, won)))).toBe(3)
  })

  test("stood again in either case before 1.1", () => {
    const { won, loseWinner } = withDelayedLoser({ candidacy: "whenAbsent" })
    expect(elected(loseWinner(won))).toBe(3)
  })
})

describe("the only broker", () => {
  const topics = { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  const model = clusterOf(threeReplicas({ brokers: 1, topics }, 0), { controllerMoves: 2, cuts: 1 })
  const deleted = run(model, model.initial, ["DeleteControllerNode", {}])
  const deleteAgain = (state: ClusterState): ClusterState =>
    runUntil(model, run(model, state, ["DeleteControllerNode", {}]))

  test("misses a deletion of /controller during its failover, and no later one", () => {
    const won = runUntil(model, deleted, { until: ({ controllers }) => controllers[1]?.epoch === 2 })
    expect(clusterHeals.broken(deleteAgain(won))).toMatchObject({ what: "not one controller" })
    expect(elected(deleteAgain(runUntil(model, won)))).toBe(1)
  })

  test("repeats an election request that was lost with its connection", () => {
    const standing = runUntil(model, deleted, { until: ({ controllers }) => controllers[1] === null })
    const link = { from: "broker1", to: "zk1" }
    const cut = run(
      model,
      standing,
      ["CutLink", { ...link, inFlight: "kept" }],
      ["DisconnectFromZooKeeper", { broker: 1 }],
    )
    expect(elected(runUntil(model, cut, { hold: isOf(1, "ConnectToZooKeeper") }))).toBeUndefined()
    expect(elected(runUntil(model, run(model, cut, ["HealLink", link])))).toBe(1)
  })
})
