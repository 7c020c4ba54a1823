import { describe, expect, test } from "vitest"
import { oneRegistrationPerBroker } from "../../../../properties/kafka/one-registration-per-broker.ts"
import { clusterOf, controllerOf, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

const registration = (state: ClusterState, broker: number) => authoritativeTree(state).nodes[paths.brokerId(broker)]
describe("the registration of a broker", () => {
  test("is refused to a second broker with the same id", () => {
    const model = clusterOf(threeReplicas(), { secondBrokers: 1 })
    const after = run(model, model.initial, ["StartSecondBroker", { broker: 2 }])
    expect(registration(after, 2)).toEqual(registration(model.initial, 2))
    expect(oneRegistrationPerBroker.broken(after)).toBeNull()
  })

  test("is taken over by the second broker under the wrong behaviour", () => {
    const model = clusterOf(threeReplicas({ brokerRegistration: "overwrite" }), { secondBrokers: 1 })
    const after = run(model, model.initial, ["StartSecondBroker", { broker: 2 }])
    expect(oneRegistrationPerBroker.broken(after)).toMatchObject({ broker: 2, registeredTo: null })
  })

  test("is created again after a restart, with a larger broker epoch that the controller learns", () => {
    const model = clusterOf(threeReplicas(), { brokerCrashes: 1 })
    const back = runUntil(model, run(model, model.initial, ["CrashBroker", { broker: 3 }]), { healing: true })
    const epoch = back.brokers[3]?.brokerEpoch ?? 0
    expect(epoch).toBeGreaterThan(model.initial.brokers[3]?.brokerEpoch ?? 0)
    expect(back.controllers[controllerOf(back)]?.live[3]).toBe(epoch)
    expect(registration(back, 3)?.czxid).toBe(epoch)
    expect(clusterHeals.broken(back)).toBeNull()
  })

  test("is created again when the session of a running broker expires, and the log stays", () => {
    const model = clusterOf(threeReplicas(), { sessionExpiries: 1, records: 1 })
    const written = runUntil(
      model,
      run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]),
    )
    const follower = [1, 2, 3].find((broker) => written.replicas[`${broker}/orders-0`]?.leadership === null) ?? 0
    const back = runUntil(model, run(model, written, ["ExpireSession", { client: `broker${follower}` }]))
    expect(back.brokers[follower]?.brokerEpoch).toBeGreaterThan(written.brokers[follower]?.brokerEpoch ?? 0)
    expect(back.replicas[`${follower}/orders-0`]?.log).toHaveLength(1)
    expect(clusterHeals.broken(back)).toBeNull()
  })
})

describe("a broker whose session has ended while its ephemeral nodes still exist", () => {
  /** The broker has a new session, and does everything that it can while the old node of its id still exists. */
  const met = (formerRegistration: string) => {
    const model = clusterOf(
      {
        ...threeReplicas({ formerRegistration }),
        zookeeper: { servers: 1, sessionEnd: "removesEphemeralsLater" },
      },
      { sessionExpiries: 1 },
    )
    const broker = [1, 2, 3].find((each) => each !== controllerOf(model.initial)) ?? 0
    const expired = run(model, model.initial, ["ExpireSession", { client: `broker${broker}` }])
    const before = runUntil(model, expired, { hold: ({ action }) => action === "RemoveEphemerals" })
    const ownerIn = (state: ClusterState) => registration(state, broker)?.ephemeralOwner
    const session = before.zkClients[`broker${broker}`]?.session
    return { broker, session, before: ownerIn(before), rest: ownerIn(runUntil(model, before)) }
  }

  test("replaces its former registration", () => {
    const { session, before, rest } = met("replaced")
    expect([before, rest]).toEqual([session, session])
  })

  test("waited for it to vanish, gave up, or used it, in older versions", () => {
    const awaited = met("awaited")
    expect(awaited.before).not.toBe(awaited.session)
    expect(awaited.rest).toBe(awaited.session)
    for (const older of ["refused", "counted"]) expect(met(older).rest).toBeUndefined()
  })
})
