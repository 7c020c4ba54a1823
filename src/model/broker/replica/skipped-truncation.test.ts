import { describe, expect, test } from "vitest"
import { ordersPartition, ordersReplica, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"
import type { KraftCluster } from "../../kraft/index.ts"

const partition = "orders-0"
const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
const produce = (client: number) => ["Produce", { client, partition, acks: "all" }] as const
const isFetch = ({ action }: Step): boolean => action === "HandleFetch"
const isResponse = ({ action }: Step): boolean => action === "HandleFetchResponse"
const isInSync = (state: KraftCluster): boolean => ordersPartition(state)?.isr.includes(1) === true

/** Broker 1 crashes with the unreplicated record 1. Broker 2 commits record 2 at that offset, and deletes it. Then broker 1 returns. */
function diverge(deletion: string, deletedLastEpoch: string) {
  const model = threeReplicas(
    { records: 2, brokerCrashes: 1, retentions: 1, recordDeletions: 1, preferredElections: 1 },
    { kafka: { brokers: 2, clients: 2, topics, consumer: "idle", deletedLastEpoch } },
  )
  const sent = run(model, model.initial, produce(1))
  const appended = runUntil(model, sent, isFetch)
  const replaced = runUntil(model, run(model, appended, ["CrashBroker", { broker: 1 }]))
  const committed = runUntil(model, run(model, replaced, produce(2)))
  const restarted = run(model, committed, [deletion, { broker: 2, partition }], ["RestartBroker", { broker: 1 }])
  // A fenced broker cannot join the ISR, so its first fetch must arrive later.
  return { model, returned: runUntil(model, restarted, isFetch) }
}

describe.each(["DeleteRecords", "DeleteOldRecord"])("after %s", (deletion) => {
  test("a former leader that is elected before its first fetch response commits its diverged record", () => {
    const { model, returned } = diverge(deletion, "trusted")
    const joined = runUntil(model, returned, isResponse, isInSync)
    const elected = runUntil(model, run(model, joined, ["ElectPreferredLeader", { partition }]), isResponse)
    const healed = runUntil(model, elected)
    expect(healed.history.acknowledged[partition]).toMatchObject([{ offset: 0, value: 2 }])
    expect(ordersReplica(healed, 1)).toMatchObject({ leader: 1, logStart: 0, highWatermark: 1, log: [{ value: 1 }] })
  })

  test("with the fix, it joins the ISR only without that record", () => {
    const { model, returned } = diverge(deletion, "startsOver")
    expect(isInSync(runUntil(model, returned, isResponse))).toBe(false)
    expect(ordersReplica(runUntil(model, returned, undefined, isInSync), 1)).toMatchObject({ logStart: 1, epochs: [] })
  })
})
