import type { Draft } from "immer"
import type { Visible } from "../../../../engine/model.ts"
import type { ControllerMessage } from "../../../broker/messages.ts"
import { brokerProcess } from "../../../broker/names.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { carries, findInChannel, takeFromChannel } from "../../../network/channels.ts"
import { linkName } from "../../../network/state.ts"
import type { ClusterState } from "../../state.ts"

/** The brokers' requests to a controller, and its responses, that are on their way from one broker to another. */
export const channelOf = (state: Pick<ClusterState, "controllerRequestChannels">, from: BrokerId, to: BrokerId) =>
  state.controllerRequestChannels[linkName(brokerProcess(from), brokerProcess(to))]

/**
 * Whether a message of a kind is on its way and the link works. If two brokers treat each other as the controller,
 * requests and responses share a channel and can overtake each other.
 */
export function isArriving(
  state: Visible<ClusterState>,
  from: BrokerId,
  to: BrokerId,
  kind: ControllerMessage["kind"],
): boolean {
  const sender = brokerProcess(from)
  const receiver = brokerProcess(to)
  const found = findInChannel(state.controllerRequestChannels, sender, receiver, isOf(kind))
  return found !== undefined && carries(state.links, sender, receiver)
}

/** Removes the oldest message of a kind from its channel and returns it. */
export const takeMessage = <K extends ControllerMessage["kind"]>(
  draft: Draft<ClusterState>,
  from: BrokerId,
  to: BrokerId,
  kind: K,
) =>
  takeFromChannel(draft.controllerRequestChannels, brokerProcess(from), brokerProcess(to), isOf(kind)) as Extract<
    ControllerMessage,
    { kind: K }
  >

const isOf = (kind: ControllerMessage["kind"]) => (message: Pick<ControllerMessage, "kind">) => message.kind === kind
