import { produce } from "immer"
import { describe, expect, test } from "vitest"
import { clusterOf, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { createKafka } from "../../broker/config.ts"
import { clusterConfig } from "../config.ts"
import { isrInZooKeeper } from "./change-isr.ts"
import { handleIsrWrite } from "./isr-in-zookeeper.ts"

const given = threeReplicas({ isrChange: "zooKeeper" })
const kafka = createKafka(clusterConfig.parse(given).kafka, isrInZooKeeper)
const wanted = { leader: 1, leaderEpoch: 0, isr: [1, 2] }

/** ZooKeeper rejects the leader's write of the wanted state. The node has version 7, and this data. */
function afterConflict(data: typeof wanted) {
  const after = produce(clusterOf(given).initial, (draft) => {
    Object.assign(draft.replicas["1/orders-0"]?.leadership ?? {}, { pending: { isr: wanted.isr } })
    handleIsrWrite(kafka, draft, 1, { kind: "isrChange", partition: "orders-0", leaderEpoch: 0 }, [
      { ok: false, error: "BadVersion" },
      { ok: true, data, version: 7 },
    ])
  })
  return after.replicas["1/orders-0"]
}

describe("a leader whose write of the ISR is rejected", () => {
  const unchanged = { partitionEpoch: 0, leadership: { isr: [1, 2, 3], pending: { isr: [1, 2] } } }

  test("adopts the stored version if the node holds its own write", () => {
    expect(afterConflict(wanted)).toMatchObject({ partitionEpoch: 7, leadership: { isr: [1, 2], pending: null } })
  })

  test("does not if the node names another leader or leader epoch", () => {
    expect(afterConflict({ ...wanted, leader: 2 })).toMatchObject(unchanged)
    expect(afterConflict({ ...wanted, leaderEpoch: 1 })).toMatchObject(unchanged)
  })

  test("does not if the node has another ISR", () => {
    expect(afterConflict({ ...wanted, isr: [1, 3] })).toMatchObject(unchanged)
  })
})
