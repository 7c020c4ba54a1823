import { expect, test } from "vitest"
import { clientsDoNotFail } from "../../../../properties/kafka/clients-do-not-fail.ts"
import { clusterOf, recordsAt, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { applyEffect } from "../../../engine/index.ts"

const partition = "orders-0"
const produce = ["Produce", { client: 1, partition, acks: "all" }] as const
const clusterWith = (behaviour: Readonly<Record<string, unknown>>) =>
  clusterOf({ ...threeReplicas(behaviour), prompt: ["clients"] }, { records: 3, retentions: 1, cuts: 1 })

test.each([
  ["newEpoch", [2, 3], undefined],
  ["fails", [], "UNKNOWN_PRODUCER_ID"],
])("%s: a producer that its leader has forgotten stores %j", (unknownProducer, records, error) => {
  const model = clusterWith({ producer: "idempotent", producerState: "refused", unknownProducer })
  const written = runUntil(model, run(model, model.initial, produce))
  const refused = runUntil(model, run(model, written, ["DeleteOldRecord", { broker: 1, partition }], produce))
  const after = runUntil(model, run(model, refused, produce))
  expect(recordsAt(after, 1, partition)).toEqual(records)
  expect(clientsDoNotFail.broken(after)?.error).toBe(error)
})

test.each([
  ["resets", undefined],
  ["seeks", -1],
])("%s: a consumer whose last epoch the leader does not know has the position %s", (undefinedEpochEnd, position) => {
  const model = clusterWith({ undefinedEpochEnd })
  const ahead = applyEffect(runUntil(model, run(model, model.initial, produce)), ({ clients }) => {
    if (clients.client1) clients.client1.lastEpochs[partition] = 5
  })
  const after = run(model, ahead, ["ValidatePosition", { client: 1, partition }])
  expect(after.clients.client1?.positions[partition]).toBe(position)
  expect(runUntil(model, after).clients.client1?.positions[partition]).toBe(1)
})

test.each([
  ["tolerated", undefined],
  ["throws", "NullPointerException"],
])("%s: older metadata that lacks the known leader causes the error %s", (unlistedLeader, error) => {
  const model = clusterWith({ unlistedLeader })
  const ahead = applyEffect(model.initial, ({ clients: { client1 }, metadata }) => {
    Object.assign(client1 ?? {}, { stale: true })
    Object.assign(client1?.metadata?.partitions[partition] ?? {}, { leader: 2, leaderEpoch: 5 })
    Object.assign(metadata[3] ?? {}, { brokers: [1, 3] })
  })
  const after = run(model, ahead, ["RequestMetadata", { broker: 3, client: 1 }])
  expect(clientsDoNotFail.broken(after)?.error).toBe(error)
  expect(after.clients.client1?.metadata?.partitions[partition]?.leader).toBe(2)
})

test.each([
  ["inSync", 1],
  ["any", 0],
])("%s: a consumer whose only follower has stopped copying reads %i records", (preferredFollowers, position) => {
  const topics = { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  const model = clusterWith({ brokers: 2, topics, consumerReplica: "follower", preferredFollowers })
  const cut = run(model, model.initial, ["CutLink", { from: "broker1", to: "broker2", inFlight: "kept" }], produce)
  const shrunk = runUntil(model, cut, { hold: ({ action }) => action === "Consume" })
  // The consumer returns to the leader after metadata.max.age.ms.
  const returned = applyEffect(shrunk, ({ clients }) => {
    delete clients.client1?.preferred[partition]
  })
  expect(runUntil(model, returned).clients.client1?.positions[partition]).toBe(position)
})
