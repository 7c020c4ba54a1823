/**
 * Names the in-flight messages of brokers, clients and the controller, and summarizes their content, for the timeline
 * of a counterexample. Messages about partitions that the timeline does not show are left out.
 */
import type { InFlightMessage, Where } from "../../../engine/index.ts"
import { describeMessages } from "../../network/descriptions.ts"
import type { Channels } from "../../network/state.ts"
import type { ClientMessage, ControllerMessage, FetchMessage } from "../messages.ts"
import type { CachedMetadata, DataPlane, PartitionName } from "../state.ts"
import { findShownPartitions } from "./focus.ts"
import { formatRecord } from "./records.ts"

/** Whether a timeline is about a partition. */
export type PartitionFilter = (partition: PartitionName) => boolean

export function newPartitionFilter(state: DataPlane, where: Where): PartitionFilter {
  const shown = findShownPartitions(state, where)
  return (partition) => shown.includes(partition)
}

/** The messages between replicas, and between brokers and clients. */
export const describeDataMessages = (
  { fetchChannels, clientChannels }: DataPlane,
  isShown: PartitionFilter,
): readonly InFlightMessage[] =>
  [fetchChannels, clientChannels].flatMap((channels) =>
    describeMessages<FetchMessage | ClientMessage>(channels, (message, between) =>
      "partition" in message && !isShown(message.partition)
        ? undefined
        : { ...between, name: messageName(message), content: formatDataMessage(message, isShown), isRoutine: true },
    ),
  )

/** The requests of brokers to the controller, and the responses. With ZooKeeper, the controller is one of the brokers. */
export const describeControllerMessages = (
  channels: Channels<ControllerMessage>,
  isShown: PartitionFilter,
): readonly InFlightMessage[] =>
  describeMessages(channels, (message, { from, to }) => {
    if ("partition" in message && !isShown(message.partition)) return undefined
    const between = isResponse(message) ? { from: asController(from), to } : { from, to: asController(to) }
    return { ...between, name: messageName(message), content: formatControllerMessage(message) }
  })

/** `broker 2` → `controller 2` */
export const asController = (process: string): string => process.replace("broker", "controller")

const isResponse = ({ kind }: { readonly kind: string }): boolean => kind.endsWith("Response")

/** The name in Kafka's protocol: `Fetch request`, `Fetch response`. */
export const messageName = (message: { readonly kind: string }): string =>
  `${message.kind.replaceAll(/^Consumer|Response$/g, "")} ${isResponse(message) ? "response" : "request"}`

export const formatLeader = (leader: number | null, epoch: number): string =>
  `${leader === null ? "no leader" : `leader ${leader}`}, epoch ${epoch}`

function formatControllerMessage(message: ControllerMessage): string {
  if (message.kind === "AlterPartition") return `ISR ${message.change.isr}`
  if (message.kind !== "AlterPartitionResponse") return ""
  return "error" in message.result ? message.result.error : `ISR ${message.result.isr}`
}

function formatDataMessage(message: FetchMessage | ClientMessage, isShown: PartitionFilter): string {
  if ("result" in message) return formatResult(message.result)
  if (message.kind === "MetadataResponse") return formatLeaders(message.metadata, isShown)
  if ("value" in message)
    return [`r${message.value}`, ...("error" in message && message.error ? [message.error] : [])].join(", ")
  if (!("leaderEpoch" in message)) return ""
  const epoch = message.leaderEpoch === null ? "no epoch" : `epoch ${message.leaderEpoch}`
  return "offset" in message ? `offset ${message.offset}, ${epoch}` : epoch
}

const formatLeaders = ({ partitions }: CachedMetadata, isShown: PartitionFilter): string =>
  Object.entries(partitions)
    .flatMap(([partition, { leader, leaderEpoch }]) => (isShown(partition) ? [formatLeader(leader, leaderEpoch)] : []))
    .join("; ")

type Result = Extract<FetchMessage | ClientMessage, { readonly result: unknown }>["result"]

/** What a response says. */
export function formatResult(result: Result): string {
  if (result === null) return "no record"
  if ("error" in result) return result.error
  if ("diverging" in result) return `the logs diverge at offset ${result.diverging.endOffset}`
  if ("end" in result)
    return result.end ? `epoch ${result.end.epoch} ends at offset ${result.end.endOffset}` : "unknown epoch"
  if ("entry" in result)
    return `${result.entry ? `${formatRecord(result.entry)}, ` : ""}high watermark ${result.highWatermark}`
  if ("value" in result) return formatRecord(result)
  if ("preferred" in result) return `read from broker ${result.preferred}`
  return `the log ends at offset ${"latest" in result ? result.latest : result.logEnd}`
}
