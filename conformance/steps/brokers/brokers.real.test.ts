import { expect, test } from "vitest"
import { enabledSteps, type Model, type Step } from "../../../src/engine/index.ts"
import { take } from "../../../src/engine/walk.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { expectNoDifference } from "../quorum/tests.ts"
import { compareEveryStep } from "../runner.ts"
import { brokerCounterpart } from "./counterpart.ts"
import { type ClusterName, configOf } from "./models.ts"
import { expectAgreement, testOtherRules, useKafkaCluster } from "./tests.ts"

const cluster = useKafkaCluster()

test("random runs of every cluster have no difference, with both clocks", async () => {
  await expectAgreement(cluster, { runs: 80, seed: 1 })
})

testOtherRules(cluster, ["wrong"])

/** Compares steps such as `CrashBroker 1, CommitMetadata`, which have the values of their choices. */
function compareScript(name: ClusterName, script: string) {
  const counterpart = brokerCounterpart(cluster, configOf(name), "slow")
  return compareEveryStep(counterpart, parseScript(counterpart.model, script))
}

function parseScript(model: Model<KraftCluster>, script: string): readonly Step[] {
  let state = model.initial
  return script.split(/,\s+/).map((text) => {
    const step = enabledSteps(model, state).find(
      ({ action, choice }) => [action, ...Object.values(choice as object)].join(" ") === text,
    )
    if (step === undefined) throw new Error(`${text} is not possible`)
    state = take(state, step)
    return step
  })
}

test.each([
  ["empty", "ExpireSession 2, ExpireSession 1", ["Kafka's controller throws at a deleted topic on the failed disk"]],
  ["not empty", "ExpireSession 1", undefined],
])(
  "stale-directory-index: a topic is deleted while its ISR is %s, and then its disk fails",
  async (_, fencings, lines) => {
    const script = `FailDisk 1 orders-0, ${fencings}, DeleteTopic orders, SendHeartbeat 1, ReportOfflineReplicas 1`
    expect((await compareScript("disks", script))?.lines).toEqual(lines)
  },
)

test.each([
  [
    "a report of a failed directory makes two changes from one state",
    `CreateTopic orders 2, CommitMetadata, ReadMetadata 3 newest, RemoveReplica orders-0 1, FailDisk 3 orders-0,
      ReportOfflineReplicas 3, AssignReplicasToDirs 3`,
  ],
  [
    "so does a heartbeat that unfences and reports a disk",
    `CreateTopic orders 2, ExpandTopic orders, RemoveReplica orders-1 2, CommitMetadata, ReadMetadata 3 newest,
      AssignReplicasToDirs 3, ReassignReplica orders-1 3 1, FailDisk 3 orders-1, ExpireSession 3,
      ReportOfflineReplicas 3`,
  ],
  [
    "a removed leader stays the last known one beside a failed disk",
    `CreateTopic orders 0, CommitMetadata, ReadMetadata 2 newest, AssignReplicasToDirs 2, FailDisk 2 orders-0,
      ReportOfflineReplicas 2, CommitMetadata, ReadMetadata 1 newest, HandleFetch 2 1 orders-0,
      HandleAlterPartition 1, RemoveReplica orders-0 1`,
  ],
])("Kafka agrees: %s", async (_, script) => {
  expectNoDifference(await compareScript("growth", script))
})

test("a heartbeat at which the controller throws is no step of the model", () => {
  const { model } = brokerCounterpart(cluster, configOf("growth"), "slow")
  const script = `CreateTopic orders 0, CommitMetadata, RemoveReplica orders-0 1, ReadMetadata 2 newest, AssignReplicasToDirs 2,
      FailDisk 2 orders-0, ReportOfflineReplicas 2, ReassignReplica orders-0 2 3, ElectPeriodically orders-0,
      CancelReassignment orders-0, ElectPeriodically orders-0, CrashBroker 2, ExpireLostSession 2, RestartBroker 2,
      ExpireSession 3, RegisterBroker 2, SendHeartbeat 3`
  expect(() => parseScript(model, script)).toThrow("SendHeartbeat 3 is not possible")
})

test("while an empty log keeps a segment with deleted records, the second crash brings their epoch back", async () => {
  const fetches =
    "HandleFetch 2 1 orders-0, HandleFetchResponse 2 1 orders-0, HandleFetch 3 1 orders-0, HandleFetchResponse 3 1 orders-0"
  const script = `Produce 1 orders-0 1, HandleProduce 1 1, ${fetches}, ${fetches}, DeleteRecords 1 orders-0,
    ExpireSession 1, CommitMetadata`
  expectNoDifference(await compareScript("retention", script))
  await cluster.callBroker(1, "checkpointLogStarts")
  for (const epochs of [[], ["1@1"]]) {
    await cluster.callBroker(1, "crash")
    await cluster.callBroker(1, "start")
    await cluster.callBroker(1, "readMetadata", { end: cluster.controller.end })
    expect(cluster.brokers[1]?.replicas["orders-0"]).toMatchObject({ logStart: 1, records: [], epochs })
  }
})

test("an action that has no calls is an error", async () => {
  const { budgets, ...config } = configOf("replication")
  const counterpart = brokerCounterpart(cluster, { ...config, budgets: { ...budgets, secondBrokers: 1 } }, "slow")
  const steps = parseScript(counterpart.model, "ExpireSession 1, StartSecondBroker 1")
  await expect(compareEveryStep(counterpart, steps)).rejects.toThrow("StartSecondBroker cannot run on Kafka's classes")
})
