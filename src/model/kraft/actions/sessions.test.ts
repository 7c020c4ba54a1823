import { expect, test } from "vitest"
import {
  ordersPartition,
  ordersReplica,
  readsOf,
  runUntil,
  threeReplicas,
} from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

test("a broker that is fenced while it runs goes on leading until it reads of it, and comes back", () => {
  const model = threeReplicas({ sessionExpiries: 1 })
  expect(ordersPartition(model.initial)).toMatchObject({ leader: 1, isr: expect.arrayContaining([1, 2, 3]) })
  const fenced = run(model, model.initial, ["ExpireSession", { broker: 1 }])
  const rest = runUntil(model, fenced, readsOf(1))
  expect(ordersPartition(rest)).toMatchObject({ leader: 2 })
  expect(ordersReplica(rest, 1)?.leadership).not.toBeNull()
  const back = runUntil(model, rest)
  expect(ordersReplica(back, 1)?.leadership).toBeNull()
  expect(ordersPartition(back)?.isr.toSorted()).toEqual([1, 2, 3])
})
