import type { Model } from "../../engine/index.ts"
import { promptBetweenBrokersAndClients } from "../broker/index.ts"
import type { PromptAction } from "../network/prompt.ts"
import { type PromptGroup, selectPromptActions } from "../network/prompt-groups.ts"
import { promptInTransactions } from "../transactions/replicated/model.ts"
import { packetActions, threadActions } from "../zookeeper/index.ts"
import type { ClusterConfig } from "./config.ts"
import type { ClusterState } from "./state.ts"

const fromController: PromptGroup<ClusterState> = {
  from: "controlChannels",
  actions: ["HandleLeaderAndIsr", "HandleUpdateMetadata", "HandleStopReplica", "HandleStopReplicaResponse"],
}

/**
 * How ZooKeeper servers serve their clients, in an ensemble that is modelled message by message. Elections still take
 * steps of their own.
 */
const betweenServers: readonly PromptGroup<ClusterState>[] = [
  { from: "quorumChannels", actions: packetActions },
  { from: null, actions: threadActions },
]

/** The actions that happen at once, for each value of `prompt`. */
const promptActions: Readonly<Record<ClusterConfig["prompt"][number], readonly PromptGroup<ClusterState>[]>> = {
  ...promptBetweenBrokersAndClients,
  ...promptInTransactions,
  zookeeper: [{ from: "zkChannels", actions: ["ServeRequest", "HandleZooKeeper"] }],
  control: [
    fromController,
    { from: null, actions: ["ReportDiskFailure"] },
    {
      from: "controllerRequestChannels",
      actions: [
        "HandleAlterPartition",
        "HandleAlterPartitionResponse",
        "HandleControlledShutdown",
        "HandleControlledShutdownResponse",
      ],
    },
  ],
  fromController: [fromController],
}

/** The actions that happen as soon as they can, in the order of the model's actions. */
export function listPromptActions(
  { prompt, zookeeper }: ClusterConfig,
  model: Model<ClusterState>,
): PromptAction<ClusterState>[] {
  const isFiner = prompt.includes("zookeeper") && zookeeper.grain !== "atomic"
  return selectPromptActions(
    [...prompt.flatMap((kind) => promptActions[kind]), ...(isFiner ? betweenServers : [])],
    model,
  )
}
