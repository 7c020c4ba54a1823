/**
 * Text for the timeline of a counterexample in the ZooKeeper mode: the messages between the controller and the brokers,
 * and why a broker has ignored a LeaderAndIsr or StopReplica request.
 */
import type { Happening, InFlightMessage, Step, Where } from "../../../engine/index.ts"
import { describeRejections } from "../../broker/descriptions/deliveries.ts"
import {
  asController,
  describeControllerMessages,
  formatLeader,
  messageName,
  newPartitionFilter,
  type PartitionFilter,
} from "../../broker/descriptions/messages.ts"
import { findStoredPartition } from "../../broker/descriptions/stored.ts"
import { noBroker } from "../../broker/ids.ts"
import { type BrokerId, brokerProcess, replicaName } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { describeMessages } from "../../network/descriptions.ts"
import { linkName } from "../../network/state.ts"
import { selectWhere } from "../../timeline-parts.ts"
import type { ControlMessage } from "../messages.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"

/** The messages between controllers and brokers. `from` and `to` are labels such as `broker 2`. */
export function describeControlMessages(state: ClusterState, where: Where): readonly InFlightMessage[] {
  const isShown = newPartitionFilter(state, where)
  return [
    ...describeControllerMessages(state.controllerRequestChannels, isShown),
    ...describeMessages(state.controlChannels, (message, { from, to }) => {
      const name = messageName(message)
      if (message.kind === "StopReplicaResponse") return { from, to: asController(to), name }
      const content = formatContent(message, isShown)
      const isRoutine = !changesRole(state, message, Number(to.split(" ")[1]))
      return content === ""
        ? undefined
        : { from: asController(from), to, name, content, ...(isRoutine && { isRoutine }) }
    }),
  ]
}

/** Whether a request would change the role of a running broker. */
function changesRole(state: ClusterState, message: ControlMessage, broker: BrokerId): boolean {
  if (!isUp(state, broker) || message.kind === "UpdateMetadata") return false
  if (message.kind !== "LeaderAndIsr") return true
  return message.partitions.some(
    ({ partition, leaderEpoch }) => state.replicas[replicaName(broker, partition)]?.leaderEpoch !== leaderEpoch,
  )
}

function formatContent(
  message: Exclude<ControlMessage, { kind: "StopReplicaResponse" }>,
  isShown: PartitionFilter,
): string {
  if (message.kind === "UpdateMetadata") return `brokers ${message.brokers}`
  return message.partitions
    .filter(({ partition }) => isShown(partition))
    .map((one) =>
      "leader" in one
        ? formatLeader(one.leader, one.leaderEpoch)
        : `${one.deletePartition ? "delete" : "stop"} ${one.partition}`,
    )
    .join("; ")
}

/** The requests that a controller rejects, and those that a broker does not obey. */
export const describeControlRequests = (
  before: ClusterState,
  after: ClusterState,
  step: Step,
  where: Where,
): readonly Happening[] => [
  ...describeRejections(
    before.controllerRequestChannels,
    after.controllerRequestChannels,
    newPartitionFilter(after, where),
  ),
  ...(["HandleLeaderAndIsr", "HandleStopReplica"].includes(step.action)
    ? describeIgnored(before, after, step, newPartitionFilter(after, where))
    : []),
]

/**
 * Describes a request that has left a shown replica as it was. After StopReplica, the replica is not deleted or not stopped.
 * After LeaderAndIsr, whose entries have a `leader`, it lacks a state that is current in ZooKeeper.
 */
function describeIgnored(
  before: ClusterState,
  after: ClusterState,
  { choice }: Step,
  isShown: PartitionFilter,
): readonly Happening[] {
  const { broker, controller } = choice as { readonly broker: BrokerId; readonly controller: BrokerId }
  const message = before.controlChannels[linkName(brokerProcess(controller), brokerProcess(broker))]?.[0]
  if (message?.kind !== "LeaderAndIsr" && message?.kind !== "StopReplica") return []
  const isIgnored = message.partitions.some((one) => {
    const replica = after.replicas[replicaName(broker, one.partition)]
    if (!isShown(one.partition)) return false
    if (!("leader" in one)) return replica && (one.deletePartition || replica.leadership || replica.fetcher)
    const isKnown =
      replica?.leaderEpoch === one.leaderEpoch && replica.leader === one.leader && replica.topicId === one.topicId
    const isCurrent = findStoredPartition(metadataInZooKeeper(after), one.partition)?.leaderEpoch === one.leaderEpoch
    return one.leader !== null && one.replicas.includes(broker) && isCurrent && !isKnown
  })
  return isIgnored
    ? [
        {
          who: `broker ${broker}`,
          does: `ignores ${message.kind} (${formatContent(message, isShown)})${explainIgnored(before, message, broker)}`,
        },
      ]
    : []
}

/** Why a broker has ignored a request, as a clause. Empty if no reason is known. */
function explainIgnored(
  state: ClusterState,
  message: Extract<ControlMessage, { kind: "LeaderAndIsr" | "StopReplica" }>,
  broker: BrokerId,
): string {
  const { brokerEpoch, controllerEpoch = 0 } = state.brokers[broker] ?? {}
  const alive = state.metadata[broker]?.brokers ?? []
  const hasUnknownLeader = message.partitions.some(
    (one) => "leader" in one && one.leader !== broker && !alive.includes(one.leader ?? noBroker),
  )
  const [reason = ""] = selectWhere(
    [message.controllerEpoch < controllerEpoch, ", which comes from an earlier controller"],
    [message.brokerEpoch !== brokerEpoch, ", whose broker epoch differs from its own"],
    [hasUnknownLeader, ", whose leader it does not know to be alive"],
  )
  return reason
}
