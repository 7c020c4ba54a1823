import { expect, test } from "vitest"
import type { PartitionView } from "../../../src/driver/instance/recording.ts"
import { listPendingWork, type ReplicationContext } from "./replication.ts"

const healthy: PartitionView = {
  ...{ leader: 1, epoch: 0, isr: [1, 2], replicas: [1, 2], adding: [], removing: [], elr: [] },
  ...{ logs: { 1: [7], 2: [7] }, end: 1 },
}
const alone = { isr: [1], logs: { 1: [7, 8] } }

type Case = [what: string, view: Partial<PartitionView>, circumstances: Partial<ReplicationContext>, work: string[]]

test.each<Case>([
  ["a healthy partition", {}, {}, []],
  ["a partition without a leader", { leader: null, logs: { 2: [] }, end: null }, {}, []],
  ["a follower outside the ISR", { isr: [1] }, {}, ["the ISR is [1], and [1,2] are up"]],
  ["a dead follower in the ISR", { logs: { 1: [7, 8] } }, {}, ["the ISR is [1,2], and [1] are up"]],
  ["the same without a quorum", { logs: { 1: [7, 8] } }, { hasQuorum: false }, []],
  [
    "a follower that has yet to truncate",
    { logs: { 1: [7], 2: [6] } },
    {},
    ["the logs of [2] differ from the leader's [7]"],
  ],
  ["a high watermark that lags", alone, {}, ["the latest offset is 1, and not 2"]],
  ["the same below the minimum ISR", alone, { minIsr: 2 }, []],
  ["a new leader below the minimum ISR", { ...alone, end: "OFFSET_NOT_AVAILABLE" }, { minIsr: 2 }, []],
  [
    "a broker that does not lead yet",
    { ...alone, end: "NOT_LEADER_OR_FOLLOWER" },
    { minIsr: 2 },
    ["the latest offset is NOT_LEADER_OR_FOLLOWER, and not 2"],
  ],
  ["a log of a deleted topic", {}, { topicId: String }, ["the logs of the ISR [1,2] belong to different topics"]],
  ["an old checkpoint", {}, { saved: (broker) => 2 - broker }, ["the high watermark 1 is not on the disks of [2]"]],
])("the work left in %s", (_, view, circumstances, work) => {
  const usual = { minIsr: 1, hasQuorum: true, saved: () => 1, topicId: () => "a" }
  expect(listPendingWork({ ...healthy, ...view }, { ...usual, ...circumstances })).toEqual(work)
})
