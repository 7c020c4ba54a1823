import { produce } from "immer"
import { expect, test } from "vitest"
import { clusterOf, recordsAt, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterConfig } from "../../zk-mode/index.ts"
import { checkSequence } from "../decisions/producer-sequence.ts"
import type { Replica } from "../state.ts"
import { recoverWithoutTail, startLogAt } from "./log.ts"
import { serveFollowerFetch } from "./serve-follower.ts"

const model = clusterOf(threeReplicas({ producer: "idempotent", consumer: "idle" }), { records: 1 })
const sent = run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }])
const state = runUntil(
  model,
  JSON.parse(JSON.stringify(sent).replace('"kind":"Produce","partition":"orders-0"', '$&,"more":[2,3]')),
)
const leader = Object.values(state.replicas).find((one) => one?.leadership) as Replica
const rules = clusterConfig.parse({}).kafka

test("a batch of three records is copied, acknowledged and lost as a whole", () => {
  expect(recordsAt(state, 1, "orders-0")).toEqual([1, 2, 3])
  expect(state.history.acknowledged["orders-0"]).toMatchObject([{ offset: 0 }])
  const fetch = { offset: 0, leaderEpoch: null, topicId: leader.topicId, lastFetchedEpoch: null }
  expect(serveFollowerFetch(rules, leader, 3, fetch as never)).toMatchObject({ more: [{ value: 2 }, { value: 3 }] })
  expect(produce(leader, (draft) => recoverWithoutTail(rules, draft)).log).toEqual([])
})

test.each([0, 2, 3])("with the log start at %i, only the whole batch is a duplicate", (start) => {
  const replica = produce(leader, (draft) => startLogAt(rules, draft, start))
  const check = (sequence: number, count: number) =>
    checkSequence(replica, { id: "client1", epoch: 0, sequence }, rules, count)
  expect([check(0, 3), check(3, 2)]).toEqual([{ duplicateOf: 0 }, { append: true }])
  for (const refused of [check(0, 1), check(1, 2), check(4, 1)]) expect(refused).toHaveProperty("error")
})
