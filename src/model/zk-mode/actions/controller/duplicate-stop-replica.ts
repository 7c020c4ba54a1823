import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { type BrokerAndController, brokersAndControllers } from "../../../broker/actions/participants.ts"
import { isServing } from "../../../broker/liveness.ts"
import { brokerProcess } from "../../../broker/names.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { peekMessage } from "../../../network/channels.ts"
import type { ZkKafka } from "../../kafka.ts"
import { epochDuringDelete, type StopReplica } from "../../messages.ts"
import { acceptsRequest } from "../../replica/accept-request.ts"
import { stopReplicas } from "../../replica/stop.ts"
import type { ClusterState } from "../../state.ts"

/**
 * A controller whose connection breaks before the response arrives sends the request again. The first copy may still
 * wait at the broker and be handled after later requests, because requests of different connections are in no order
 * (ControllerChannelManager.RequestSendThread). Only StopReplica of reassignments is modelled this way. Nothing would
 * reject an outdated copy of UpdateMetadata, or of StopReplica for a topic that is being deleted.
 */
export function duplicateStopReplicaActions(kafka: ZkKafka): Action<ClusterState>[] {
  const cites = ["kafka.control-channel", "kafka.stop-replica"]

  const resendStopReplica = action<ClusterState, BrokerAndController>("ResendStopReplica", {
    kind: "fault",
    spends: "stopReplicasResent",
    cites,
    choices: brokersAndControllers(kafka),
    guard: (state, pair) => isServing(state, pair.broker) && nextStopReplica(state, pair) !== null,
    effect(draft, pair) {
      const request = nextStopReplica(draft, pair)
      if (request === null) return
      draft.lateRequests[pair.broker] = [...(draft.lateRequests[pair.broker] ?? []), request as Draft<StopReplica>]
    },
  })

  const handleLateStopReplica = action<ClusterState, { broker: BrokerId }>("HandleLateStopReplica", {
    kind: "protocol",
    cites,
    choices: kafka.brokers.map((broker) => ({ broker })),
    guard: (state, { broker }) => (state.lateRequests[broker]?.length ?? 0) > 0 && isServing(state, broker),
    effect(draft, { broker }) {
      const request = draft.lateRequests[broker]?.shift()
      if (request && acceptsRequest(kafka, draft, broker, request)) stopReplicas(kafka, draft, broker, request)
    },
  })

  return [resendStopReplica, handleLateStopReplica]
}

/** The next request that a broker handles, if it is a StopReplica for replicas that a reassignment has removed. */
function nextStopReplica(
  state: Pick<Visible<ClusterState>, "controlChannels" | "links">,
  { broker, controller }: BrokerAndController,
): StopReplica | null {
  const next = peekMessage(state.controlChannels, state.links, brokerProcess(controller), brokerProcess(broker))
  if (next?.kind !== "StopReplica") return null
  return next.partitions.every(({ leaderEpoch }) => leaderEpoch !== epochDuringDelete) ? next : null
}
