/**
 * Text for the timeline of a counterexample: who received which message in a step, and which requests the step
 * rejected. Rejections are found by looking for errors among the messages that the step added to the channels.
 */
import type { Happening, Step } from "../../../engine/index.ts"
import { describeReceipt, formatProcess } from "../../network/descriptions.ts"
import { type Channels, splitLink } from "../../network/state.ts"
import { fillTemplate } from "../../timeline-parts.ts"
import type { ClientMessage, ControllerMessage, FetchMessage } from "../messages.ts"
import { asController, messageName, type PartitionFilter } from "./messages.ts"

const broker = "broker {broker}"
const client = "client {client}"
const controller = "controller {controller}"
const leader = "broker {leader}"
const follower = "broker {follower}"

/** For each action that handles a message: the receiver, the name of the message, and the sender. */
const messages: Readonly<Record<string, readonly [to: string, message: string, from: string]>> = {
  HandleLeaderAndIsr: [broker, "LeaderAndIsr", controller],
  HandleUpdateMetadata: [broker, "UpdateMetadata", controller],
  HandleStopReplica: [broker, "StopReplica", controller],
  HandleStopReplicaResponse: [controller, "the StopReplica response", broker],
  HandleAlterPartition: [controller, "AlterPartition", broker],
  HandleAlterPartitionResponse: [broker, "the AlterPartition response", controller],
  HandleControlledShutdown: [controller, "ControlledShutdown", broker],
  HandleControlledShutdownResponse: [broker, "the ControlledShutdown response", controller],
  FailIsrWrite: [controller, "AlterPartition", broker],
  FailToCreateLog: [broker, "LeaderAndIsr", controller],
  ReadMetadata: [broker, "metadata", controller],
  LoadSnapshot: [broker, "a snapshot", controller],
  HandleFetch: [leader, "a fetch", follower],
  HandleFetchResponse: [follower, "the fetch response", leader],
  HandleOffsetsForLeaderEpoch: [leader, "OffsetsForLeaderEpoch", follower],
  HandleOffsetsForLeaderEpochResponse: [follower, "the OffsetsForLeaderEpoch response", leader],
  HandleListOffsets: [leader, "ListOffsets", follower],
  HandleListOffsetsResponse: [follower, "the ListOffsets response", leader],
  HandleProduce: [broker, "a record", client],
  HandleProduceResponse: [client, "the produce response", broker],
  HandleConsumerFetch: [broker, "a fetch", client],
  HandleConsumerFetchResponse: [client, "the fetch response", broker],
  HandleConsumerListOffsets: [broker, "ListOffsets", client],
  HandleConsumerListOffsetsResponse: [client, "the ListOffsets response", broker],
  HandleConsumerOffsetsForLeaderEpoch: [broker, "OffsetsForLeaderEpoch", client],
  HandleConsumerOffsetsForLeaderEpochResponse: [client, "the OffsetsForLeaderEpoch response", broker],
  HandleMetadata: [broker, "a metadata request", client],
  HandleMetadataResponse: [client, "metadata", broker],
}

/**
 * Describes a step that handled a message. With KRaft such a step has no parameter `controller`, so the controller is
 * named without a number.
 */
export function describeDelivery({ action, choice }: Step): readonly Happening[] {
  const message = messages[action]
  if (message === undefined) return []
  const [to, what, from] = message
  const lane = (template: string): string => fillTemplate(template, choice as Record<string, unknown>) ?? "controller"
  const named = (template: string): string => lane(template).replace(/^controller$/, "the controller")
  const happening = describeReceipt(named(to), what, named(from))
  return [{ ...happening, arrow: { from: lane(from), to: lane(to), says: happening.arrow?.says ?? what } }]
}

type AnyMessage = FetchMessage | ClientMessage | ControllerMessage

/** Errors with which a broker says that the other side is behind or ahead. They accompany every election. */
const transientErrors: readonly string[] = ["NOT_LEADER", "FENCED_LEADER_EPOCH", "UNKNOWN_LEADER_EPOCH"]

/** The requests that a step has rejected with an error. */
export function describeRejections(
  before: Channels<AnyMessage>,
  after: Channels<AnyMessage>,
  isShown: PartitionFilter,
): readonly Happening[] {
  return Object.entries(after).flatMap(([link, all]) =>
    all.slice(before[link]?.length).flatMap((message): Happening[] => {
      const error = errorIn(message)
      if (error === undefined || !("partition" in message) || !isShown(message.partition)) return []
      const from = formatProcess(splitLink(link).from)
      const to = formatProcess(splitLink(link).to)
      const isOfController = message.kind === "AlterPartitionResponse"
      let who = from
      if (isOfController) who = from === "controller" ? "the controller" : asController(from)
      const what =
        "value" in message ? `r${message.value}` : `the ${messageName(message).replace("response", "request")} of ${to}`
      const isMinor =
        error === "NEW_LEADER_ELECTED" || (!isOfController && !("value" in message) && transientErrors.includes(error))
      return [{ who, does: `rejects ${what} with ${error}`, ...(isMinor && { isMinor }) }]
    }),
  )
}

function errorIn(message: AnyMessage): string | undefined {
  const outcome = "result" in message ? message.result : message
  return outcome !== null && "error" in outcome ? (outcome.error ?? undefined) : undefined
}
