import { describe, expect, test } from "vitest"
import { clusterOf, controllerOf, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"

describe("the first requests of a new controller to another broker", () => {
  const firstRequests = (behaviour: Record<string, unknown>) => {
    const model = clusterOf({ ...threeReplicas(behaviour), start: "restarted" }, { controllerMoves: 1 })
    const hold = (step: Step) => ["HandleUpdateMetadata", "HandleLeaderAndIsr"].includes(step.action)
    const moved = runUntil(model, run(model, model.initial, ["DeleteControllerNode", {}]), { hold })
    const controller = controllerOf(moved)
    const other = [1, 2, 3].find((broker) => broker !== controller) ?? 0
    return moved.controlChannels[`broker${controller}>broker${other}`]?.map(({ kind }) => kind)
  }

  test("are the live brokers, and then the states of partitions", () => {
    expect(firstRequests({})).toEqual(["UpdateMetadata", "LeaderAndIsr", "UpdateMetadata"])
  })

  test("had the opposite order before KAFKA-4443", () => {
    const older = firstRequests({ failoverRequests: "leaderAndIsrFirst" })
    expect(older).toEqual(["LeaderAndIsr", "UpdateMetadata", "UpdateMetadata"])
  })
})
