import { describe, expect, test } from "vitest"
import { ordersPartition, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { newestVersion } from "../metadata-log.ts"

describe("a controller that is replaced", () => {
  const asked = () => {
    const model = threeReplicas({ preferredElections: 1, controllerFailovers: 1 }, { start: "restarted" })
    expect(ordersPartition(model.initial)?.leader).toBe(2)
    const elected = run(model, model.initial, ["ElectPreferredLeader", { partition: "orders-0" }])
    return { model, elected, newest: newestVersion(elected).offset }
  }

  test("can lose what is not committed", () => {
    const { model, elected, newest } = asked()
    const after = run(model, elected, ["ChangeController", { keeps: newest - 1 }])
    expect(ordersPartition(runUntil(model, after))).toMatchObject({ leader: 2 })
  })

  test("or the next one commits it", () => {
    const { model, elected, newest } = asked()
    const after = run(model, elected, ["ChangeController", { keeps: newest }])
    expect(ordersPartition(runUntil(model, after))).toMatchObject({ leader: 1 })
  })
})
