import { expect, test } from "vitest"
import { heal } from "../../src/engine/healing.ts"
import { applyEffect, initialState, type Step, type Where } from "../../src/engine/index.ts"
import { recordRead } from "../../src/model/broker/client/read-history.ts"
import type { ReplicaLogEntry } from "../../src/model/broker/index.ts"
import { findCommitAfterLoss as committedAfterLoss } from "../../src/model/broker/replica/after-loss.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { runUntil, threeReplicas } from "../../test/helpers/clusters/kraft.ts"
import { run } from "../../test/helpers/clusters/zookeeper.ts"
import { inSyncReplicasHoldAcknowledgedRecords } from "./acknowledged-records-survive.ts"
import { acknowledgementsNeedMinInsyncReplicas } from "./acknowledgements-need-min-insync-replicas.ts"
import { consumersNoticeTruncation } from "./consumers-notice-truncation.ts"
import { consumersReadWhatStays } from "./consumers-read-what-stays.ts"
import { followersKeepWhatTheirLeaderHas } from "./followers-keep-what-their-leader-has.ts"
import { idempotentRecordsAppearOnce } from "./idempotent-records-appear-once.ts"
import { latestOffsetsNeverFall } from "./latest-offsets-never-fall.ts"
import { recordsKeepTheirOrder } from "./records-keep-their-order.ts"
import { highWatermarkNeverFalls, replicasAgree } from "./replicas-agree.ts"
import { awaitsRegistration, storedPartitions } from "./stored-partitions.ts"
import { brokersHeal } from "./unhealed-brokers.ts"

const settled = initialState(threeReplicas())
const step: Step = { action: "", choice: null }
const record = (value: number, epoch = 0): ReplicaLogEntry => ({ value, epoch, offsetDelta: 0 })

/** Leader 1 and its followers have these committed logs. Earlier, it lost records of epoch 0 from an offset on, and wrote others. */
const afterLoss = (offset: number, ofLeader: readonly ReplicaLogEntry[], ofFollowers = ofLeader): KraftCluster =>
  applyEffect(settled, ({ history, replicas }) => {
    history.atRisk["1/orders-0"] = offset
    history.lostEpochs["1/1/orders-0"] = 0
    history.rewritten.push("1/orders-0")
    for (const [index, log] of [ofLeader, ofFollowers, ofFollowers].entries())
      Object.assign(replicas[`${index + 1}/orders-0`] ?? {}, { log, highWatermark: log.length })
    Object.assign(replicas["1/orders-0"]?.leadership?.followers ?? {}, { 2: ofFollowers.length })
  })

const stamped = (epoch: number, producerEpoch: number): ReplicaLogEntry => ({
  ...record(1, epoch),
  producer: { id: "client1", epoch: producerEpoch, sequence: 0 },
})

/** A consumer has read record 1 in an epoch, or has reset its offset since. It reads on at a broker that has another record there. */
const readsOn = (broker: number, epoch: number | null, rewritten: string[], lostFrom = 0): Where | null =>
  consumersNoticeTruncation.broken(
    applyEffect(afterLoss(lostFrom, [record(2, 2), record(3, 2)]), (draft) => {
      draft.history.rewritten = rewritten
      draft.history.lastRead["client1/orders-0"] = { topicId: 1, offset: 0, value: 1 }
      if (epoch !== null) Object.assign(draft.clients.client1?.lastEpochs ?? {}, { "orders-0": epoch })
      recordRead(draft, { client: "client1", broker, partition: "orders-0" }, { topicId: 1, offset: 1, value: 3 }, 2)
    }),
  )

const harmInEpoch: Readonly<Record<string, (epoch: number) => Where | null>> = {
  "a missing record": (epoch) =>
    inSyncReplicasHoldAcknowledgedRecords.broken(
      applyEffect(afterLoss(0, [record(1, epoch)], []), ({ history }) => {
        history.acknowledged["orders-0"] = [{ topicId: 1, offset: 0, value: 1, committedEpoch: epoch }]
      }),
    ),
  "a needless truncation": (epoch) =>
    followersKeepWhatTheirLeaderHas.broken(
      afterLoss(0, [record(1, epoch)]),
      afterLoss(0, [record(1, epoch)], []),
      step,
    ),
  "a divergence": (epoch) => replicasAgree.broken(afterLoss(0, [record(1, epoch)], [record(2, epoch)])),
  "a lasting divergence": (epoch) =>
    brokersHeal
      .find(({ name }) => name === "replicas-catch-up")
      ?.broken(afterLoss(0, [record(1, epoch)], [record(2, epoch)])) ?? null,
  "an unnoticed truncation of a rewritten log": (epoch) => readsOn(1, epoch, ["1/orders-0"]),
  "an unnoticed truncation at a follower": (epoch) => readsOn(2, epoch, []),
  "a reordering": (epoch) => recordsKeepTheirOrder.broken(afterLoss(0, [record(2, epoch), record(1, epoch)])),
  "a duplicate": (epoch) => idempotentRecordsAppearOnce.broken(afterLoss(0, [stamped(epoch, 0), stamped(epoch, 0)])),
}

test.each(Object.entries(harmInEpoch))(
  "a loss explains %s in its own leader epoch, but not in a later one",
  (_, broken) => {
    expect(broken(0)).toBeNull()
    expect(broken(1)).not.toBeNull()
  },
)

const withLatest = (state: KraftCluster, offset: number): KraftCluster =>
  applyEffect(state, ({ history }) => {
    history.latestOffsets["client1/orders-0"] = { topicId: 1, offset }
  })

const harmAtOffset1: Readonly<Record<string, (lostFrom: number) => Where | null>> = {
  "a duplicate in a new producer epoch": (from) =>
    idempotentRecordsAppearOnce.broken(afterLoss(from, [stamped(1, 0), stamped(1, 1)])),
  "a reordering": (from) => recordsKeepTheirOrder.broken(afterLoss(from, [record(2), record(1)])),
  "a lower latest offset": (from) =>
    latestOffsetsNeverFall.broken(withLatest(settled, 3), withLatest(afterLoss(from, []), 1), step),
}

test.each(Object.entries(harmAtOffset1))("a loss explains %s only from the first lost offset on", (_, broken) => {
  expect(broken(1)).toBeNull()
  expect(broken(2)).not.toBeNull()
})

test("a leader keeps its high watermark in a new epoch, unless another broker may have led in between", () => {
  const before = afterLoss(1, [record(1)])
  const after = (epochs: number): KraftCluster =>
    applyEffect(before, ({ replicas: { "1/orders-0": leader } }) => {
      if (leader) Object.assign(leader, { highWatermark: 0, leaderEpoch: leader.leaderEpoch + epochs })
    })
  expect(highWatermarkNeverFalls.broken(before, after(1), step)).not.toBeNull()
  expect(highWatermarkNeverFalls.broken(before, after(2), step)).toBeNull()
})

test("a consumer must notice a loss at the leader, unless it has reset its offset", () => {
  expect(readsOn(1, 0, [])).not.toBeNull()
  expect(readsOn(1, null, [])).toBeNull()
  expect(readsOn(1, 2, [], 1)).not.toBeNull()
})

test("the retry of a lost record is not committed by a high watermark from an old checkpoint", () => {
  const state = applyEffect(afterLoss(0, [record(1, 1)], []), ({ history, replicas }) => {
    history.acknowledged["orders-0"] = [{ topicId: 1, offset: 0, value: 1 }]
    Object.assign(replicas["1/orders-0"]?.leadership ?? {}, { startOffset: 1 })
  })
  const leader = state.replicas["1/orders-0"]
  expect(inSyncReplicasHoldAcknowledgedRecords.broken(state)).toBeNull()
  expect(leader && committedAfterLoss(state.history, "orders-0", leader, 0)).toEqual({})
})

test("a broker that awaits its registration may lack records only of a partition in which it lost some", () => {
  const lostIn = (partition: string): Where | null =>
    inSyncReplicasHoldAcknowledgedRecords.broken(
      applyEffect(afterLoss(1, [], [record(1)]), ({ history, brokers }) => {
        history.acknowledged["orders-0"] = [{ topicId: 1, offset: 0, value: 1 }]
        history.lossy = [1]
        history.lostEpochs = { [`1/1/${partition}`]: 0 }
        Object.assign(brokers[1] ?? {}, { brokerEpoch: null })
      }),
    )
  expect(lostIn("orders-0")).toBeNull()
  expect(lostIn("orders-1")).toMatchObject({ broker: 1 })
})

const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const

test("after retention, only the copy of a deleted record may come late", () => {
  const model = threeReplicas({ records: 1, retentions: 1 }, { kafka: { producer: "retries" } })
  const written = runUntil(model, run(model, model.initial, produce))
  const deleted = run(model, written, ["DeleteOldRecord", { broker: 1, partition: "orders-0" }])
  const endsWith = (value: number): KraftCluster =>
    applyEffect(deleted, ({ replicas }) => {
      Object.assign(replicas["1/orders-0"] ?? {}, { log: [null, record(3), record(value)], highWatermark: 3 })
    })
  expect(recordsKeepTheirOrder.broken(endsWith(1))).toBeNull()
  expect(recordsKeepTheirOrder.broken(endsWith(2))).toMatchObject({ record: 2, after: 3 })
})

test.each<{ that: string; lost?: Record<string, number[]>; fetched?: number; counts: boolean }>([
  { that: "has lost that record", lost: { "1/orders-0/0/1": [2] }, counts: true },
  { that: "has lost another record of that epoch", lost: { "1/orders-0/0/2": [2] }, counts: false },
  { that: "never had a record that another one has lost", lost: { "1/orders-0/0/1": [1] }, counts: false },
  { that: "has lost records of another partition", lost: { "1/orders-1/0/1": [2] }, counts: false },
  { that: "was deleted after it had fetched the record", fetched: 1, counts: true },
  { that: "does not exist, and has not fetched the record", fetched: 0, counts: false },
])("a replica that $that counts for min.insync.replicas: $counts", ({ lost, fetched, counts }) => {
  const model = threeReplicas({ records: 1 })
  // The leader's high watermark is too high, so it acknowledges at once.
  const hasty = applyEffect(model.initial, ({ history, replicas }) => {
    Object.assign(replicas["1/orders-0"] ?? {}, { highWatermark: 1, leaderEpoch: 1 })
    Object.assign(replicas["1/orders-0"]?.leadership?.followers ?? {}, { 2: fetched ?? 0 })
    if (lost) Object.assign(history, { lossy: [2], lostEpochs: { "2/1/orders-0": 1 }, lostCopies: lost })
    else replicas["2/orders-0"] = null
  })
  const state = runUntil(model, run(model, hasty, produce), ({ action }) => action !== "HandleProduce")
  expect(state.history.acknowledged["orders-0"]).toHaveLength(1)
  expect(acknowledgementsNeedMinInsyncReplicas.broken(state) === null).toBe(counts)
})

test("within its epoch, a follower's loss explains no missing record of another follower", () => {
  const committedEpoch = storedPartitions(settled)[0]?.leaderEpoch ?? 0
  const lostBy = (broker: number): Where | null =>
    inSyncReplicasHoldAcknowledgedRecords.broken(
      applyEffect(afterLoss(0, [record(1, committedEpoch)], []), ({ history }) => {
        history.acknowledged["orders-0"] = [{ topicId: 1, offset: 0, value: 1, committedEpoch }]
        Object.assign(history, { rewritten: [], lostEpochs: { [`${broker}/1/orders-0`]: committedEpoch } })
      }),
    )
  expect([1, 2].map(lostBy)).toMatchObject([null, { broker: 3 }])
})

test("a disk loss exempts a broker at that restart, but not at the next", () => {
  const model = threeReplicas({ records: 1, brokerCrashes: 2, lostDisks: 1 })
  const crash = ["CrashBroker", { broker: 2 }] as const
  const written = runUntil(model, run(model, model.initial, produce))
  const lost = run(model, written, crash, ["RestartBrokerWithoutDisk", { broker: 2 }])
  const again = run(model, heal(model, lost, 3_000).state, crash, ["RestartBroker", { broker: 2 }])
  const isExempt = (state: KraftCluster): boolean =>
    storedPartitions(state).some((one) => awaitsRegistration(state, one, 2))
  expect([lost, again].map(isExempt)).toEqual([true, false])
})

test("within its epoch, only the leader's loss explains that consumers miss a record", () => {
  const committedEpoch = storedPartitions(settled)[0]?.leaderEpoch ?? 0
  const lostBy = (broker: number): readonly (Where | null)[] => {
    const withLatest = (offset: number): KraftCluster =>
      applyEffect(afterLoss(0, []), ({ history }) => {
        history.consumed["orders-0"] = [{ topicId: 1, offset: 0, value: 1, committedEpoch }]
        history.latestOffsets["client1/orders-0"] = { topicId: 1, offset, committedEpoch }
        Object.assign(history, { rewritten: [], lostEpochs: { [`${broker}/1/orders-0`]: committedEpoch } })
      })
    return [
      consumersReadWhatStays.broken(withLatest(0)),
      latestOffsetsNeverFall.broken(withLatest(1), withLatest(0), step),
    ]
  }
  expect(lostBy(1)).toEqual([null, null])
  expect(lostBy(2)).toMatchObject([{ read: 1 }, { latest: 0 }])
})

test("a loss in an earlier epoch explains no replaced record within one epoch", () => {
  expect(readsOn(1, 2, ["1/orders-0"])).toMatchObject({ record: 3 })
})
