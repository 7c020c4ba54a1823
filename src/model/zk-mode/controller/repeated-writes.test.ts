import { expect, test } from "vitest"
import { clusterOf, isOf, runUntil, storedState, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"

/** The controller is broker 1, and the replicas are brokers 2 and 4. It loses the response to its write after a crash. */
function afterLostResponse(crashed: number, makesRedundantWrites: boolean) {
  const topics = { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 } }
  const given = { ...threeReplicas({ brokers: 4, topics, makesRedundantWrites }, 0), inFlight: "dropped" }
  const model = clusterOf(given, { brokerCrashes: 1, cuts: 1 })
  const written = runUntil(model, run(model, model.initial, ["CrashBroker", { broker: crashed }]), {
    until: (state) => storedState(state, "orders-0")?.leaderEpoch === 1,
  })
  const link = { from: "zk1", to: "broker1" }
  const cut = run(
    model,
    written,
    ["CutLink", { ...link, inFlight: "dropped" }],
    ["DisconnectFromZooKeeper", { broker: 1 }],
    ["HealLink", link],
    ["ConnectToZooKeeper", { broker: 1, server: 1 }],
  )
  const rest = runUntil(model, cut)
  expect(clusterHeals.broken(runUntil(model, rest, { healing: true }))).toBeNull()
  return storedState(rest, "orders-0")
}

test("an election whose response was lost is repeated in one more leader epoch, if redundant writes are modelled", () => {
  expect(afterLostResponse(2, true)).toMatchObject({ leader: 4, isr: [4], leaderEpoch: 2 })
  expect(afterLostResponse(2, false)).toMatchObject({ leader: 4, isr: [4], leaderEpoch: 1 })
})

test("the removal of a follower from the ISR is not repeated", () => {
  expect(afterLostResponse(4, true)).toMatchObject({ leader: 2, isr: [2], leaderEpoch: 1 })
})

test("a controller that is replaced in its failover resigns at the last write", () => {
  const model = clusterOf(threeReplicas({ makesRedundantWrites: true }, 0), { controllerMoves: 2 })
  const ending = runUntil(model, run(model, model.initial, ["DeleteControllerNode", {}]), {
    until: ({ controllers }) => controllers[1]?.task?.kind === "endingFailover",
  })
  const isOfFirst = isOf(1, "HandleZooKeeper")
  const hold: typeof isOfFirst = (step) => isOfFirst(step) || Object.values(step.choice as object).includes("broker1")
  const replaced = runUntil(model, run(model, runUntil(model, ending, { hold }), ["DeleteControllerNode", {}]), {
    hold,
  })
  expect(metadataInZooKeeper(replaced).controllerEpoch).toBe(3)

  // The broker's next read of /controller is not served, so only the response to that write can make it resign.
  const served = run(model, replaced, ["ServeRequest", { server: 1, client: "broker1" }])
  expect(runUntil(model, served, { hold: (step) => !isOfFirst(step) }).controllers[1]).toBeNull()
})
