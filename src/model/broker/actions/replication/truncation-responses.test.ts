import { describe, expect, test } from "vitest"
import { clusterOf, recordsAt, threeReplicas } from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import type { FetchMessage } from "../../messages.ts"
import type { Replica, ReplicaFetcher } from "../../state.ts"

const model = clusterOf(threeReplicas({ truncation: "kip320" }))
const asked = { partition: "orders-0", leaderEpoch: 3 }

/** Broker 2 has one record of epoch 0 and one of epoch 2. In epoch 3 it receives a response of its leader, broker 1. */
function receive(state: ReplicaFetcher["state"], response: FetchMessage) {
  const follower: Replica = {
    ...(model.initial.replicas["2/orders-0"] as Replica),
    leaderEpoch: asked.leaderEpoch,
    log: [0, 2].map((epoch, offset) => ({ epoch, value: offset + 1 })),
    epochs: [0, 2].map((epoch, startOffset) => ({ epoch, startOffset })),
    fetcher: { state, awaiting: true },
  }
  const before = {
    ...model.initial,
    replicas: { ...model.initial.replicas, "2/orders-0": follower },
    fetchChannels: { ...model.initial.fetchChannels, "broker1>broker2": [response], "broker2>broker1": [] },
  }
  const after = run(model, before, [`Handle${response.kind}`, { follower: 2, leader: 1, partition: "orders-0" }])
  return {
    records: recordsAt(after, 2, "orders-0"),
    state: after.replicas["2/orders-0"]?.fetcher?.state,
    sent: after.fetchChannels["broker2>broker1"],
  }
}

describe("a follower that asked where its last epoch ends", () => {
  const kind = "OffsetsForLeaderEpochResponse"

  test("asks again about an earlier epoch if it does not know the one in the response (KIP-279)", () => {
    const endsIn = (epoch: number) =>
      receive("truncating", { kind, ...asked, result: { end: { epoch, endOffset: 2 } } })
    expect(endsIn(2)).toMatchObject({ records: [1, 2], sent: [{ kind: "Fetch", offset: 2 }] })
    expect(endsIn(1)).toMatchObject({ records: [1], sent: [{ kind: "OffsetsForLeaderEpoch", epoch: 0 }] })
  })

  test.each([
    ["FENCED_LEADER_EPOCH", "fenced"],
    ["UNKNOWN_LEADER_EPOCH", "truncating"],
  ] as const)("neither truncates nor fetches after %s", (error, state) => {
    expect(receive("truncating", { kind, ...asked, result: { error } })).toEqual({ records: [1, 2], state, sent: [] })
  })
})

test.each([
  ["FENCED_LEADER_EPOCH", "fenced"],
  ["UNKNOWN_LEADER_EPOCH", "fetching"],
] as const)("a follower that asked for the leader's log end keeps its log after %s", (error, state) => {
  const after = receive("outOfRange", { kind: "ListOffsetsResponse", ...asked, result: { error } })
  expect(after).toEqual({ records: [1, 2], state, sent: [] })
})
