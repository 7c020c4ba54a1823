import { type Sometimes, sometimes } from "../../src/engine/index.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { storedPartitions } from "../kafka/stored-partitions.ts"

const recordsAreLost = sometimes<KraftCluster>({
  name: "a-new-controller-lacks-records",
  says: "A controller is replaced, and its uncommitted records are lost",
  cites: ["kraft.failover"],
  reached: ({ metadataLog: before, controller }, after) =>
    after.controller.epoch > controller.epoch &&
    (before.versions.at(-1)?.offset ?? 0) > (after.metadataLog.versions.at(-1)?.offset ?? 0),
})

const runningBrokerIsFenced = sometimes<KraftCluster>({
  name: "a-running-broker-is-fenced",
  says: "The controller fences a running broker that still leads a partition",
  cites: ["kraft.fencing"],
  reached: (_, { metadataLog, brokers, replicas }) => {
    const { brokers: registered = {} } = metadataLog.versions.at(-1)?.metadata ?? {}
    return Object.keys(registered).some(
      (id) =>
        registered[Number(id)]?.isFenced === true &&
        brokers[Number(id)]?.status === "up" &&
        Object.keys(replicas).some((name) => name.startsWith(`${id}/`) && replicas[name]?.leadership != null),
    )
  },
})

const epochIsSkipped = sometimes<KraftCluster>({
  name: "a-leader-skips-an-epoch",
  says: "A leader learns that it leads in a later epoch, but not that another broker led in between",
  cites: ["kraft.metadata-delta"],
  reached: (before, after) =>
    before.replicas !== after.replicas &&
    Object.keys(after.replicas).some((name) => {
      const was = before.replicas[name]
      const is = after.replicas[name]
      return was?.leadership && is?.leadership ? is.leaderEpoch > was.leaderEpoch + 1 : false
    }),
})

const eligibleReplicaLeads = sometimes<KraftCluster>({
  name: "an-eligible-replica-leads",
  says: "No in-sync replica can lead, and the controller elects an eligible replica, which has all acknowledged records",
  cites: ["kraft.eligible-replicas"],
  reached: (before, after) =>
    before.metadataLog !== after.metadataLog &&
    storedPartitions(after).some(({ partition, leader, isr }) => {
      const was = storedPartitions(before).find((each) => each.partition === partition)
      return leader !== null && isr.length === 1 && was?.elr?.includes(leader) === true
    }),
})

const reassignmentCompletes = sometimes<KraftCluster>({
  name: "a-leader-completes-a-reassignment",
  says: "A reassignment completes when a leader adds the last new replica to the ISR",
  cites: ["kraft.reassignment", "kraft.alter-partition"],
  reached: ({ metadataLog: before }, { metadataLog: after }, { action }) =>
    action === "HandleAlterPartition" &&
    Object.entries(after.versions.at(-1)?.metadata.partitions ?? {}).some(
      ([partition, { adding }]) =>
        adding.length === 0 && (before.versions.at(-1)?.metadata.partitions[partition]?.adding.length ?? 0) > 0,
    ),
})

/** What must happen in some run of a cluster with KRaft, beside what brokers and clients do. */
export const kraftGoals: readonly Sometimes<KraftCluster>[] = [
  recordsAreLost,
  runningBrokerIsFenced,
  epochIsSkipped,
  eligibleReplicaLeads,
  reassignmentCompletes,
]
