import { describe, expect, test } from "vitest"
import { oneRegistrationPerBroker } from "../../../../properties/kafka/one-registration-per-broker.ts"
import { clusterOf, controllerOf, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import type { Step } from "../../../engine/index.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

const isExpiry = ({ action }: Step) => action === "ExpireLostSession"
const nodeOfController = (state: ClusterState) => authoritativeTree(state).nodes[paths.controller]

describe("a controller that ZooKeeper refuses to authenticate", () => {
  const clusterWith = (authenticationFailure: string) =>
    clusterOf(threeReplicas({ authenticationFailure }), {
      authenticationFailures: 1,
      controllerMoves: 1,
      brokerCrashes: 1,
    })

  test("has a new session while its old one keeps /controller, and no broker acts until that has expired", () => {
    const model = clusterWith("newSession")
    const broker = controllerOf(model.initial)
    expect(canRun(model, model.initial, "FailAuthentication", { broker, connection: "kept" })).toBe(false)
    const failed = run(model, model.initial, ["FailAuthentication", { broker, connection: "lost" }])
    const idle = runUntil(model, failed, { hold: isExpiry })
    expect(idle.zkClients[`broker${broker}`]?.phase).toBe("connected")
    expect(nodeOfController(idle)).toEqual(nodeOfController(model.initial))
    expect(oneRegistrationPerBroker.broken(idle)).toBeNull()
    expect(Object.values(idle.controllers)).toEqual([null, null, null])
    expect(clusterHeals.broken(runUntil(model, idle))).toBeNull()
  })

  test("resigns by KAFKA-13461 with its connection kept, and is idle until somebody deletes /controller", () => {
    const model = clusterWith("resignation")
    const broker = controllerOf(model.initial)
    const failed = run(model, model.initial, ["FailAuthentication", { broker, connection: "kept" }])
    const idle = runUntil(model, failed)
    expect(nodeOfController(idle)).toEqual(nodeOfController(model.initial))
    expect(clusterHeals.broken(idle)).toMatchObject({ what: "not one controller", controllers: [] })
    expect(clusterHeals.broken(runUntil(model, run(model, idle, ["DeleteControllerNode", {}])))).toBeNull()
  })

  test("has no session by KAFKA-7987 until it is restarted", () => {
    const model = clusterWith("noSession")
    const broker = controllerOf(model.initial)
    const failed = runUntil(model, run(model, model.initial, ["FailAuthentication", { broker, connection: "lost" }]))
    expect(authoritativeTree(failed).nodes[paths.brokerId(broker)]).toBeUndefined()
    expect(failed.brokers[broker]?.status).toBe("up")
    expect(clusterHeals.broken(failed)).not.toBeNull()
    const restarted = run(model, failed, ["CrashBroker", { broker }], ["RestartBroker", { broker }])
    expect(clusterHeals.broken(runUntil(model, restarted))).toBeNull()
  })
})

describe("a broker whose session expires while it waits for an answer", () => {
  const expired = (sessionRenewal: string) => {
    const model = clusterOf(threeReplicas({ sessionRenewal }), { failedRenewals: 1 })
    const broker = controllerOf(model.initial)
    return { broker, after: runUntil(model, run(model, model.initial, ["FailToRenewSession", { broker }])) }
  }

  test("runs on without a session, and goes on as the controller beside the next one", () => {
    const { broker, after } = expired("mayFail")
    expect(after.brokers[broker]?.status).toBe("up")
    expect(authoritativeTree(after).nodes[paths.brokerId(broker)]).toBeUndefined()
    expect(clusterHeals.broken(after)).toMatchObject({ what: "not one controller" })
  })

  test("registers again if nothing can hold up the new session", () => {
    const { broker, after } = expired("certain")
    expect(authoritativeTree(after).nodes[paths.brokerId(broker)]).toBeDefined()
    expect(clusterHeals.broken(after)).toBeNull()
  })
})

test("by KAFKA-4959 a controller that fails to close a connection leaves its office to others, until none can take it", () => {
  const budgets = { sessionExpiries: 1, failedResignations: 3, brokerCrashes: 1 }
  const model = clusterOf(threeReplicas({ interruptedResignation: "barsBroker" }), budgets)
  const canFail = (state: ClusterState) => canRun(model, state, "FailToResign", { broker: controllerOf(state) })
  const fail = (from: ClusterState) => {
    const state = runUntil(model, from, { until: canFail })
    return run(model, state, ["FailToResign", { broker: controllerOf(state) }])
  }
  const once = fail(run(model, model.initial, ["ExpireSession", { client: `broker${controllerOf(model.initial)}` }]))
  expect(clusterHeals.broken(runUntil(model, once))).toBeNull()
  const always = runUntil(model, fail(fail(once)))
  expect(clusterHeals.broken(always)).toMatchObject({ what: "not one controller", controllers: [] })
  const restarted = run(model, always, ["CrashBroker", { broker: 2 }], ["RestartBroker", { broker: 2 }])
  expect(controllerOf(runUntil(model, restarted))).toBe(2)
})

test.each([
  ["refused", false],
  ["awaited", true],
])("a node that a session has made which the broker does not remember is %s", (unknownRegistration, returns) => {
  const model = clusterOf(threeReplicas({ unknownRegistration }), { sessionExpiries: 1, authenticationFailures: 1 })
  const own = (state: ClusterState) => authoritativeTree(state).nodes[paths.brokerId(3)]
  const expired = run(model, model.initial, ["ExpireSession", { client: "broker3" }])
  const registering = runUntil(model, expired, { until: (state) => own(state) !== undefined })
  expect(registering.zkClients.broker3?.pending).toHaveLength(1)
  const refused = run(model, registering, ["FailAuthentication", { broker: 3, connection: "lost" }])
  const waiting = runUntil(model, refused, { hold: isExpiry })
  expect(own(waiting)).toEqual(own(registering))
  expect(own(runUntil(model, waiting)) !== undefined).toBe(returns)
})
