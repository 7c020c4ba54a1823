import { type Action, action, type Visible } from "../../../../engine/model.ts"
import {
  type BrokerAndController,
  type BrokerAndPartition,
  brokersAndControllers,
  brokersAndPartitions,
} from "../../../broker/actions/participants.ts"
import { isServing, isUp } from "../../../broker/liveness.ts"
import type { ControllerMessage } from "../../../broker/messages.ts"
import type { BrokerId, IsrUpdate, PartitionName } from "../../../broker/state.ts"
import { alterPartition, failAlterPartition } from "../../controller/alter-partition.ts"
import type { ZkKafka } from "../../kafka.ts"
import {
  applyAlterPartitionResponse,
  controllerFor,
  hasConnection,
  sendIsrChange,
} from "../../replica/alter-partition-manager.ts"
import type { ClusterState } from "../../state.ts"
import { channelOf, isArriving, takeMessage } from "./channels.ts"

/** A leader asks the controller for a new ISR, on a connection of its own. */
export function alterPartitionActions(kafka: ZkKafka): Action<ClusterState>[] {
  const pairs = brokersAndControllers(kafka)

  const handleAlterPartition = action<ClusterState, BrokerAndController>("HandleAlterPartition", {
    kind: "protocol",
    cites: [
      "kafka.alter-partition",
      "kafka.alter-partition-ahead",
      "kafka.alter-partition-behind",
      "kafka.alter-partition-unknown",
      "kafka.isr-eligibility",
      "kafka.broker-epoch-in-alter-partition",
      "kafka.controller-event-loop",
    ],
    choices: pairs,
    guard: canHandleRequest,
    effect(draft, { broker, controller }) {
      const { kind, ...request } = takeMessage(draft, broker, controller, "AlterPartition")
      alterPartition(kafka, draft, controller, { broker, ...request })
    },
  })

  const handleAlterPartitionResponse = action<ClusterState, BrokerAndController>("HandleAlterPartitionResponse", {
    kind: "protocol",
    cites: [
      "kafka.isr-change-response",
      "kafka.rejected-expansion",
      "kafka.alter-partition-one-at-a-time",
      "kafka.alter-partition-error",
    ],
    choices: pairs,
    guard: (state, { broker, controller }) =>
      isArriving(state, controller, broker, "AlterPartitionResponse") && isUp(state, broker),
    effect(draft, { broker, controller }) {
      const response = takeMessage(draft, controller, broker, "AlterPartitionResponse")
      applyAlterPartitionResponse(kafka, draft, broker, controller, response)
    },
  })

  const retryAlterPartition = action<ClusterState, BrokerAndPartition>("RetryAlterPartition", {
    kind: "protocol",
    cites: ["kafka.alter-partition"],
    choices: brokersAndPartitions(kafka),
    guard(state, { broker, partition }) {
      const update = state.brokers[broker]?.isrUpdates[partition]
      if (update === undefined || !isServing(state, broker)) return false
      return !mayGetResponse(state, broker, partition, update) && wouldHelp(state, broker)
    },
    effect: (draft, { broker, partition }) => sendIsrChange(draft, broker, partition),
  })

  return [handleAlterPartition, handleAlterPartitionResponse, retryAlterPartition]
}

/** The controller handles a request for a new ISR, and cannot store it. */
export const failIsrWrite = (kafka: ZkKafka): Action<ClusterState> =>
  action<ClusterState, BrokerAndController>("FailIsrWrite", {
    kind: "fault",
    spends: "failedIsrWrites",
    cites: ["kafka.alter-partition-error"],
    choices: brokersAndControllers(kafka),
    guard: (state, pair) => canHandleRequest(state, pair),
    effect(draft, { broker, controller }) {
      const { kind, ...request } = takeMessage(draft, broker, controller, "AlterPartition")
      failAlterPartition(kafka, draft, controller, { broker, ...request })
    },
  })

const canHandleRequest = (state: Visible<ClusterState>, { broker, controller }: BrokerAndController): boolean =>
  isArriving(state, broker, controller, "AlterPartition") &&
  isServing(state, controller) &&
  (state.controllers[controller]?.task ?? null) === null

/**
 * Whether a response can still arrive: the connection works, and the request or its response is on its way or being
 * handled.
 */
function mayGetResponse(
  state: Visible<ClusterState>,
  broker: BrokerId,
  partition: PartitionName,
  { inFlight }: IsrUpdate,
): boolean {
  if (inFlight === null || !hasConnection(state, broker, inFlight.to)) return false
  const { to } = inFlight
  const task = state.controllers[to]?.task
  if (task && "asked" in task && task.asked.broker === broker && task.asked.partition === partition) return true
  const isAbout = (kind: ControllerMessage["kind"]) => (message: ControllerMessage) =>
    message.kind === kind && "partition" in message && message.partition === partition
  if (channelOf(state, broker, to)?.some(isAbout("AlterPartition"))) return true
  return channelOf(state, to, broker)?.some(isAbout("AlterPartitionResponse")) === true
}

/**
 * Whether a retry can make progress: the receiver is a controller that knows the broker's current registration, or its
 * refusal makes the broker turn to another controller. Real brokers retry again and again until then.
 */
function wouldHelp(state: Visible<ClusterState>, broker: BrokerId): boolean {
  const to = controllerFor(state, broker)
  if (to === null) return false
  const controller = state.controllers[to] ?? null
  if (controller === null) return state.metadata[broker]?.controller !== to
  return controller.live[broker] === state.brokers[broker]?.brokerEpoch
}
