import { describe, expect, test } from "vitest"
import { requestsReachTheLifeTheyAreMeantFor } from "../../../../properties/kafka/one-registration-per-broker.ts"
import {
  clusterOf,
  controllerOf,
  isOf,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

const registration = (state: ClusterState, broker: number) => authoritativeTree(state).nodes[paths.brokerId(broker)]
const audit = { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, exists: false }
const orders = { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 }

describe("a request for a registration that the broker does not know yet", () => {
  const registeredLate = (brokerEpochInControlRequests: string) => {
    const model = clusterOf(threeReplicas({ brokerEpochInControlRequests }), { sessionExpiries: 1 })
    const controller = controllerOf(model.initial)
    const broker = [1, 2, 3].find((each) => each !== controller) ?? 0
    const expired = run(model, model.initial, ["ExpireSession", { client: `broker${broker}` }])
    const registered = runUntil(model, expired, {
      until: (state) => (registration(state, broker)?.czxid ?? 0) > (expired.servers[1]?.lastProcessed ?? 0),
    })
    const known = registered.brokers[broker]?.brokerEpoch
    const requested = runUntil(model, registered, { hold: isOf(broker, "HandleZooKeeper") })
    expect(requested.brokers[broker]?.brokerEpoch).toBe(known)
    return {
      leaderEpoch: requested.replicas[`${broker}/orders-0`]?.leaderEpoch,
      stored: storedState(requested, "orders-0")?.leaderEpoch,
    }
  }

  test("is accepted", () => {
    const { leaderEpoch, stored } = registeredLate("on")
    expect(leaderEpoch).toBe(stored)
  })

  test("was refused before KAFKA-9839", () => {
    const { leaderEpoch, stored } = registeredLate("exact")
    expect(leaderEpoch).toBeLessThan(stored ?? 0)
  })
})

/** A request to broker 3 is on its way while the broker crashes, restarts and registers again. */
function requestForEarlierRegistration(brokerEpochInControlRequests: string) {
  const model = clusterOf(threeReplicas({ brokerEpochInControlRequests, topics: { orders, audit } }), {
    brokerCrashes: 1,
    cuts: 1,
    topicsCreated: 1,
  })
  const controller = controllerOf(model.initial)
  expect(controller).not.toBe(3)
  const link = { from: `broker${controller}`, to: "broker3" }
  const requested = runUntil(
    model,
    run(
      model,
      model.initial,
      ["CutLink", { ...link, inFlight: "kept" }],
      ["CreateTopic", { broker: controller, topic: "audit", startIndex: 0 }],
    ),
  )
  const [first] = requested.controlChannels[`broker${controller}>broker3`] ?? []
  expect(first).toMatchObject({ kind: "LeaderAndIsr", brokerEpoch: requested.brokers[3]?.brokerEpoch })
  const restarted = run(model, requested, ["CrashBroker", { broker: 3 }], ["RestartBroker", { broker: 3 }])
  const registered = runUntil(model, restarted, { until: ({ brokers }) => brokers[3]?.brokerEpoch != null })
  const healed = run(model, registered, ["HealLink", link], ["HandleLeaderAndIsr", { broker: 3, controller }])
  return { model, healed }
}

describe("a request for an earlier registration of a broker", () => {
  test("is refused, and the broker gets the state from later requests", () => {
    const { model, healed } = requestForEarlierRegistration("on")
    expect(requestsReachTheLifeTheyAreMeantFor.broken(healed)).toBeNull()
    expect(healed.replicas["3/audit-0"]).toBeNull()
    expect(clusterHeals.broken(runUntil(model, healed))).toBeNull()
  })

  test("takes effect under the old behaviour", () => {
    const { healed } = requestForEarlierRegistration("off")
    expect(requestsReachTheLifeTheyAreMeantFor.broken(healed)).toMatchObject({ broker: 3, request: "LeaderAndIsr" })
  })
})

test("a broker refuses a controller with a lower epoch than it has seen", () => {
  const model = clusterOf(threeReplicas({ topics: { orders, audit } }), {
    cuts: 1,
    topicsCreated: 1,
    controllerMoves: 1,
  })
  const old = controllerOf(model.initial)
  const follower = [1, 2, 3].find((broker) => broker !== old) ?? 0
  const link = { from: `broker${old}`, to: `broker${follower}` }
  const requested = runUntil(
    model,
    run(
      model,
      model.initial,
      ["CutLink", { ...link, inFlight: "kept" }],
      ["CreateTopic", { broker: old, topic: "audit", startIndex: 0 }],
    ),
  )
  const moved = runUntil(model, run(model, requested, ["DeleteControllerNode", {}]), {
    hold: (step) => step.action === "HandleZooKeeper" && (step.choice as { broker: number }).broker === old,
    until: ({ brokers }) => brokers[follower]?.controllerEpoch === 2,
  })
  const before = moved.replicas[`${follower}/audit-0`]
  const late = run(model, moved, ["HealLink", link], ["HandleLeaderAndIsr", { broker: follower, controller: old }])
  expect(late.replicas[`${follower}/audit-0`]).toEqual(before)
  expect(late.brokers[follower]?.controllerEpoch).toBe(2)
  expect(clusterHeals.broken(runUntil(model, late))).toBeNull()
})
