import { expect, test } from "vitest"
import { action } from "../../src/engine/index.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { threeReplicas } from "../../test/helpers/clusters/kraft.ts"
import { startClient } from "./probe-client.ts"

test("a probe in a cluster that never rests does not run each round of the loop", () => {
  const model = threeReplicas()
  let retries = 0
  const retry = action<KraftCluster>("RetryForever", {
    kind: "protocol",
    guard: () => true,
    effect({ budgets }) {
      retries += 1
      budgets.cuts = 1 - (budgets.cuts ?? 0)
    },
  })
  const client = startClient({ ...model, actions: [...model.actions, retry] }, model.initial, {
    client: 1,
    bootstrap: 1,
  })
  expect(client.canWrite("orders-0")).toBe(true)
  expect(retries).toBeGreaterThan(30)
  expect(retries).toBeLessThan(200)
})
