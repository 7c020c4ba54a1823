import type { PartitionName } from "../../../src/model/broker/ids.ts"
import type { PartitionRegistration } from "../../../src/model/kraft/controller/partition.ts"
import { withReplicas } from "../../../src/model/kraft/controller/reassign.ts"
import { withElection } from "../../../src/model/kraft/controller/requested-election.ts"
import { coordinatorLogs, ensureInternalTopic } from "../automatic-topics.ts"
import { requirePartition } from "../contents.ts"
import { refuse } from "../usage.ts"
import type { ClusterFaultContext } from "./context.ts"

/* Elections that an administrator asks for. `Faults` describes each. */

export const moveLeader = (context: ClusterFaultContext, topic: string, partition: number, to?: number): undefined =>
  move(context, requirePartition(context.server, topic, partition), to)

export const moveCoordinator = (context: ClusterFaultContext, of: string, to?: number): undefined =>
  move(context, coordinatorLog(context, of), to)

export const electUnclean = (context: ClusterFaultContext, topic: string, partition: number): undefined =>
  elect(context, requirePartition(context.server, topic, partition), "unclean")

/** The partition whose leader is a coordinator. It is created if no client has needed it yet. */
export function coordinatorLog({ server }: ClusterFaultContext, of: string): PartitionName {
  if (of !== "groups" && of !== "transactions") refuse(`expected groups or transactions, found ${of}`)
  if (!ensureInternalTopic(server, of))
    refuse(`the cluster has no coordinator of ${of} yet, and cannot create its topic now`)
  return coordinatorLogs[of]
}

/** Kafka elects only the first replica on request, so the replicas are reordered before. */
function move(context: ClusterFaultContext, partition: PartitionName, wanted: number | undefined): undefined {
  const { driver } = context
  const { leader, isr, replicas } = driver.metadata.partitions[partition] as PartitionRegistration
  const others = isr.filter((one) => one !== leader)
  // By default, leadership moves to another ISR member, preferably one with a higher id.
  const to = wanted ?? others.find((one) => one > Number(leader)) ?? others[0]
  if (to === leader) return
  if (to === undefined || !others.includes(to))
    refuse(`${partition} can move only to another member of its ISR, which is ${isr.join(", ") || "empty"}`)
  driver.administer(
    withReplicas(driver.kraft.rules, driver.metadata, partition, [to, ...replicas.filter((one) => one !== to)]),
  )
  elect(context, partition, "preferred")
}

function elect(
  { driver }: ClusterFaultContext,
  partition: PartitionName,
  election: "preferred" | "unclean",
): undefined {
  const error = driver.administer(withElection(driver.kraft.rules, driver.metadata, partition, election))
  if (error === "REQUEST_TIMED_OUT") refuse("an election needs a majority of the controllers. Restart one")
  if (error !== null) refuse(`the controller rejected an election for ${partition}: ${error}`)
}
