import { describe, expect, test } from "vitest"
import { clusterOf, runUntil, storedState, threeReplicas } from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"

/** Broker 3 has every record of an idle partition, and loses its connection to the leader. */
function isrWithout(isrShrink: string) {
  const model = clusterOf(threeReplicas({ isrShrink }), { cuts: 1 })
  const cut = run(model, model.initial, ["CutLink", { from: "broker3", to: "broker1", inFlight: "kept" }])
  return storedState(runUntil(model, cut), "orders-0")?.isr
}

describe("a follower that has everything and cannot fetch", () => {
  test("stays in the ISR", () => {
    expect(isrWithout("behind")).toEqual([1, 2, 3])
  })

  test("left it before Kafka 2.1 (KAFKA-7152)", () => {
    expect(isrWithout("silent")).toEqual([1, 2])
  })
})
