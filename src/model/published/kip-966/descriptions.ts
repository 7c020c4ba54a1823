import type { Happening, Step, Story, Summary } from "../../../engine/index.ts"
import { type ActionDescriptions, describeAction } from "../../timeline-parts.ts"
import type { BrokerPairChoice } from "./choices.ts"
import { isOffline } from "./replica.ts"
import {
  type BrokerSet,
  brokerIn,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Partition,
  type Kip966State,
} from "./state.ts"

/** What a trace shows: the decisions of the controller, and the role and the records of each broker. */
export const kip966Timeline: Story<Kip966State> = {
  summary: summarise,
  happenings: describeStep,
  legend:
    "1 leads e2, ISR 1 2, ELR 3: in leader epoch 2. leads e2 A | B: has the records A and B, and knows only A to be committed.",
}

const idsOf = ({ brokers }: Kip966State): BrokerSet => Object.keys(brokers).map(Number)

const nameOf = (broker: Kip966BrokerId): string => `broker ${broker}`

function summarise(state: Kip966State): Summary {
  return {
    controller: formatPartition(state.partition),
    ...Object.fromEntries(idsOf(state).map((id) => [nameOf(id), formatBroker(brokerIn(state, id))])),
  }
}

function formatPartition({ leader, leaderEpoch, isr, elr }: Kip966Partition): string {
  const leads = leader === null ? `no leader e${leaderEpoch}` : `${leader} leads e${leaderEpoch}`
  return `${leads}, ${formatCandidates({ isr, elr })}`
}

const formatCandidates = ({ isr, elr }: Pick<Kip966Partition, "isr" | "elr">): string =>
  elr.length > 0 ? `${formatIsr(isr)}, ELR ${elr.join(" ")}` : formatIsr(isr)

const formatIsr = (isr: BrokerSet): string => (isr.length > 0 ? `ISR ${isr.join(" ")}` : "ISR empty")

const roles = { Leader: "leads", Follower: "follows" } as const

function formatBroker(broker: Kip966Broker): string {
  const { status, partitionStatus, metadata, log, hwm } = broker
  const values = log.map(({ value }) => value)
  const open = values.slice(hwm - 1)
  const records = [...values.slice(0, hwm - 1), ...(open.length > 0 ? ["|", ...open] : [])]
  if (status !== "RUNNING") return [isOffline(broker) ? "is down" : "starts", ...records].join(" ")
  const role = partitionStatus === null ? "waits" : `${roles[partitionStatus]} e${metadata.leaderEpoch}`
  return [role, ...records].join(" ")
}

/** Descriptions of steps that may change nothing which the timeline shows. */
const minorActionDescriptions: ActionDescriptions = {
  BrokerStart: ["broker {broker}", "starts", "minor"],
  SendAlterPartitionRequest: ["broker {broker}", "requests an ISR change", "minor"],
  SendFetchRequest: ["broker {broker}", "sends a fetch", "minor"],
  WriteRecordToLeader: ["broker {broker}", "receives the record {value}", "minor"],
  PerformPartitionReassignment: ["an administrator", "reassigns the partition", "minor"],
}

function describeStep(before: Kip966State, after: Kip966State, step: Step): readonly Happening[] {
  return [
    ...describeChosenAction(step),
    ...(before.partition === after.partition
      ? []
      : describePartitionChanges(before.partition, after.partition).map((does) => ({ who: "the controller", does }))),
    ...idsOf(after).flatMap((id) =>
      describeBrokerChanges(brokerIn(before, id), brokerIn(after, id)).map((does) => ({ who: nameOf(id), does })),
    ),
    ...describeReceipt(step),
    ...describeAction(minorActionDescriptions, step),
  ]
}

/** Steps with a subject that no change of the state shows. */
function describeChosenAction({ action, choice }: Step): readonly Happening[] {
  const { broker, isClean } = choice as { readonly broker: Kip966BrokerId; readonly isClean?: boolean }
  const who = nameOf(broker)
  if (action === "FenceBroker") return [{ who: "the controller", does: `fences ${who}` }]
  if (action === "UnfenceBroker") return [{ who: "the controller", does: `unfences ${who}` }]
  if (action === "DataLossShutdown") return [{ who, does: "stops and loses its log" }]
  if (action === "NoDataLossShutdown") return [{ who, does: isClean ? "stops cleanly" : "stops uncleanly" }]
  return []
}

function describePartitionChanges(was: Kip966Partition, is: Kip966Partition): readonly string[] {
  const leader = is.leader === null ? "has nobody to elect" : `elects ${nameOf(is.leader)}`
  return [
    ...(is.replicas.join() === was.replicas.join() ? [] : [`changes the replicas to ${is.replicas.join(" ")}`]),
    ...(is.leader === was.leader ? [] : [leader]),
    ...(was.isr.join() === is.isr.join() && was.elr.join() === is.elr.join() ? [] : [`stores ${formatCandidates(is)}`]),
  ]
}

function describeBrokerChanges(was: Kip966Broker, is: Kip966Broker): readonly string[] {
  if (was === is) return []
  const isLeading = is.partitionStatus === "Leader"
  const isNewEpoch = is.metadata.leaderEpoch !== was.metadata.leaderEpoch && is.partitionStatus !== null
  const added = is.log.slice(was.log.length).map(({ value }) => value)
  const cut = isOffline(is) ? [] : was.log.slice(is.log.length).map(({ value }) => value)
  const { request } = is.pendingAp
  return [
    ...(is.status === was.status || isOffline(is) ? [] : [is.status === "STARTING" ? "starts" : "has registered"]),
    ...(isNewEpoch
      ? [isLeading ? "becomes the leader" : `follows ${nameOf(is.metadata.leader as Kip966BrokerId)}`]
      : []),
    ...(request !== null && was.pendingAp.request === null ? [`requests ${formatIsr(request.isr)}`] : []),
    ...(cut.length > 0 ? [`truncates ${cut.join(" ")} from its log`] : []),
    ...(added.length > 0 ? [`${isLeading ? "appends" : "replicates"} ${added.join(" ")}`] : []),
    ...(is.hwm > was.hwm && isLeading ? [`raises its high watermark to ${is.hwm}`] : []),
  ]
}

const controller = "controller"

/** Of a step in which a broker or the controller receives something: what it is. */
function describeReceipt({ action, choice }: Step): readonly Happening[] {
  const { broker, other } = choice as BrokerPairChoice
  const who = nameOf(broker)
  const sender = nameOf(other)
  const toController = (does: string, says: string): Happening => ({
    who: "the controller",
    does,
    isMinor: true,
    arrow: { from: who, to: controller, says },
  })
  const toBroker = (does: string, from: string, says: string): Happening => ({
    who,
    does,
    isMinor: true,
    arrow: { from, to: who, says },
  })
  const receipt = {
    ReceiveFetchRequest: toBroker(`receives a fetch request from ${sender}`, sender, "fetch"),
    ReceiveFetchResponse: toBroker(`receives a response from ${sender}`, sender, "fetch response"),
    ReceiveMetadataUpdate: toBroker("reads the metadata log", controller, "metadata log"),
    ReceiveAlterPartitionRequest: toController(`receives AlterPartition from ${who}`, "AlterPartition"),
    ReceiveAlterPartitionResponse: toBroker(
      "receives a response from the controller",
      controller,
      "AlterPartition response",
    ),
    ReceiveBrokerRegRequest: toController(`receives the registration of ${who}`, "registration"),
    ReceiveBrokerRegResponse: toBroker("receives its registration", controller, "registration response"),
  }[action]
  return receipt === undefined ? [] : [receipt]
}
