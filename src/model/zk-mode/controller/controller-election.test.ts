import { describe, expect, test } from "vitest"
import { oneControllerActs } from "../../../../properties/kafka/one-controller-acts.ts"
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
import type { Step } from "../../../engine/index.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

const epochs = ({ controllers }: ClusterState) =>
  Object.values(controllers).flatMap((controller) => (controller ? [controller.epoch] : []))

/** Whether in a step a broker communicates with ZooKeeper. */
const withZooKeeper = (broker: number) => (step: Step) =>
  isOf(broker, "HandleZooKeeper", "ConnectToZooKeeper", "DisconnectFromZooKeeper")(step)

test("a cluster at rest has one controller, which knows all brokers and is idle", () => {
  const { initial } = clusterOf(threeReplicas())
  const controller = initial.controllers[controllerOf(initial)]
  expect(epochs(initial)).toEqual([1])
  expect(controller).toMatchObject({ queue: [], task: null, starting: {}, live: { 1: expect.any(Number) } })
  expect(Object.keys(controller?.live ?? {})).toEqual(["1", "2", "3"])
})

describe("a controller whose session expires while its broker runs", () => {
  const model = clusterOf(threeReplicas(), { sessionExpiries: 1 })
  const old = controllerOf(model.initial)
  const expired = run(model, model.initial, ["ExpireSession", { client: `broker${old}` }])
  const replaced = runUntil(model, expired, {
    hold: withZooKeeper(old),
    until: (state) => epochs(state).length === 2,
  })

  test("is replaced by another one in a later epoch without knowing it", () => {
    expect(epochs(replaced).sort()).toEqual([1, 2])
    expect(replaced.controllers[old]?.epoch).toBe(1)
  })

  test("resigns when it learns of it, and its broker registers again", () => {
    const rest = runUntil(model, replaced)
    expect(rest.controllers[old]).toBeNull()
    expect(epochs(rest)).toEqual([2])
    expect(rest.brokers[old]?.brokerEpoch).toBeGreaterThan(model.initial.brokers[old]?.brokerEpoch ?? 0)
    expect(clusterHeals.broken(rest)).toBeNull()
  })
})

/**
 * The controller's node is deleted and another controller is elected. The old one does not know it yet, and elects a
 * leader.
 */
function electionByOldController(behaviour: Record<string, unknown>) {
  const model = clusterOf(
    { ...threeReplicas(behaviour), start: "restarted" },
    { controllerMoves: 1, preferredElections: 1 },
  )
  const old = controllerOf(model.initial)
  const moved = runUntil(model, run(model, model.initial, ["DeleteControllerNode", {}]), {
    hold: withZooKeeper(old),
    until: ({ controllers }) => Object.values(controllers).some((each) => each?.epoch === 2 && each.task === null),
  })
  const requested = runUntil(model, moved, { hold: withZooKeeper(old) })
  const wanted = run(model, requested, ["ElectPreferredLeader", { broker: old, partition: "orders-0" }])
  const written = run(model, wanted, ["ServeRequest", { server: 1, client: `broker${old}` }])
  return { model, old, wanted, written }
}

describe("the write of a controller that has been replaced", () => {
  test("is refused by ZooKeeper, and the controller resigns", () => {
    const { model, old, wanted, written } = electionByOldController({})
    expect(storedState(written, "orders-0")).toEqual(storedState(wanted, "orders-0"))
    const rest = runUntil(model, written)
    expect(rest.controllers[old]).toBeNull()
    expect(storedState(rest, "orders-0")?.leader).toBe(2)
    expect(clusterHeals.broken(rest)).toBeNull()
  })

  test("takes effect without fencing", () => {
    const { wanted, written } = electionByOldController({ controllerWriteFencing: "off" })
    expect(storedState(written, "orders-0")).toMatchObject({ leader: 1, controllerEpoch: 1 })
    const step = { action: "ServeRequest", choice: {} }
    expect(oneControllerActs.broken(wanted, written, step)).toMatchObject({ writtenInControllerEpoch: 1 })
  })
})

test("the election of a controller and its epoch are one write", () => {
  const model = clusterOf(threeReplicas(), { controllerMoves: 1 })
  const rest = runUntil(model, run(model, model.initial, ["DeleteControllerNode", {}]))
  const { nodes } = authoritativeTree(rest)
  expect(nodes[paths.controllerEpoch]).toMatchObject({ data: 2, version: 2 })
  expect(nodes[paths.controller]?.czxid).toBe(nodes[paths.controllerEpoch]?.mzxid)
})

describe("a controller that finds the node of another broker in /controller", () => {
  /** The node is deleted and another broker is elected before the first controller reads the node. */
  const replacedUnder = (behaviour: Record<string, unknown>) => {
    const model = clusterOf(threeReplicas(behaviour), { controllerMoves: 1 })
    const old = controllerOf(model.initial)
    const moved = runUntil(model, run(model, model.initial, ["DeleteControllerNode", {}]), {
      hold: isOf(old, "HandleZooKeeper"),
      until: (state) => epochs(state).length === 2,
    })
    return { old, rest: runUntil(model, moved) }
  }

  test("resigns", () => {
    const { old, rest } = replacedUnder({})
    expect(rest.controllers[old]).toBeNull()
    expect(clusterHeals.broken(rest)).toBeNull()
  })

  test("continued in its own epoch, and in even older versions in the epoch of the other", () => {
    const later = replacedUnder({ controllerResignation: "deleted" })
    expect(later.rest.controllers[later.old]).toMatchObject({ epoch: 1, epochVersion: 1 })
    const earlier = replacedUnder({ controllerResignation: "deleted", controllerEpoch: "watched" })
    expect(epochs(earlier.rest)).toEqual([2, 2])
  })
})
