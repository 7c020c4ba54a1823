import { produce } from "immer"
import { expect, test } from "vitest"
import { ordersReplica, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { kraftClusterConfig } from "../../kraft/index.ts"
import { createKraft } from "../../kraft/kraft.ts"
import { settleIsrChange } from "./isr-change.ts"

const { kafka } = createKraft(kraftClusterConfig.parse({}))
const change = { topicId: 1, leaderEpoch: 2, partitionEpoch: 5, isr: [1, 2] }

/** The leader has asked for this change, and the controller confirms it with some epochs. */
function confirmed(leaderEpoch: number, partitionEpoch: number) {
  const after = produce(threeReplicas().initial, (draft) => {
    const replica = draft.replicas["1/orders-0"]
    Object.assign(replica ?? {}, { leaderEpoch: change.leaderEpoch, partitionEpoch: change.partitionEpoch })
    Object.assign(replica?.leadership ?? {}, { pending: { isr: change.isr } })
    settleIsrChange(kafka, draft, 1, "orders-0", change, { leaderEpoch, partitionEpoch, isr: change.isr })
  })
  return ordersReplica(after, 1)
}

test("a leader ignores a confirmed ISR of another leader epoch, or of an older partition epoch", () => {
  expect(confirmed(2, 6)).toMatchObject({ partitionEpoch: 6, leadership: { isr: [1, 2], pending: null } })
  const unchanged = { partitionEpoch: 5, leadership: { isr: [1, 2, 3], pending: { isr: [1, 2] } } }
  expect([confirmed(1, 6), confirmed(3, 6), confirmed(2, 4)]).toMatchObject([unchanged, unchanged, unchanged])
})
