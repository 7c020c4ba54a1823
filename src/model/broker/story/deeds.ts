import type { Happening, Step } from "../../../engine/index.ts"
import { received } from "../../network/story.ts"

type Choice = Readonly<Record<string, unknown>>

const broker =
  (does: string) =>
  (choice: Choice): Happening => ({ who: `broker ${choice.broker}`, does })

/** What people and faults do, by action. */
const deeds: Readonly<Record<string, (choice: Choice) => Happening>> = {
  CrashBroker: broker("crashes"),
  RestartBroker: broker("starts again"),
  RestartBrokerWithoutTail: broker("starts without the end of its log"),
  RestartBrokerWithoutDisk: broker("starts with an empty disk"),
  CrashWhileLoadingLogs: broker("starts, and crashes while it loads its logs"),
  DeleteUndatedSegment: broker("deletes a segment whose timestamp reads as 0"),
  FailDisk: ({ broker: id, partition }) => ({ who: `broker ${id}`, does: `loses the disk with ${partition}` }),
  AddBroker: broker("is added"),
  RemoveBroker: broker("is removed"),
  ShutDownBroker: broker("begins a controlled shutdown"),
  FailToCreateLog: broker("receives LeaderAndIsr and cannot create a log without its ZooKeeper session"),
  FailToRenewSession: broker("loses its ZooKeeper session and opens no new one"),
  FailToResign: broker("loses its session as the controller and fails to close a connection"),
  FailControllerEvent: ({ broker: id, at }) => ({
    who: `controller ${id}`,
    does: `will meet an unexpected error when it next ${at === "brokerStartup" ? "brings a broker online" : `reads the ${at}`}`,
  }),
  FailAuthentication: ({ broker: id, connection }) => ({
    who: `broker ${id}`,
    does: `fails to authenticate with ZooKeeper and ${connection === "kept" ? "keeps" : "loses"} its connection`,
  }),
  ReassignReplica: ({ partition, from, to }) => ({
    who: String(partition),
    does: `is to move from broker ${from} to broker ${to}`,
  }),
  WriteReassignment: ({ partition, from, to }) => ({
    who: "a tool",
    does: `writes to ZooKeeper that ${partition} is to move from broker ${from} to broker ${to}`,
  }),
  FailReassignment: ({ broker: id }) => ({
    who: `controller ${id}`,
    does: "will meet an unexpected error when it next starts a reassignment",
  }),
  FailIsrWrite: ({ broker: id, controller }) => ({
    who: `controller ${controller}`,
    does: `cannot store the ISR that broker ${id} requests`,
  }),
  AllowUncleanElection: ({ topic }) => ({ who: `topic ${topic}`, does: "is to allow unclean elections" }),
  BeginLogCreation: broker("reads the settings for a new log"),
  ReverseReplicas: ({ partition }) => ({ who: String(partition), does: "is to have its replicas in reverse order" }),
  CancelReassignment: ({ partition }) => ({ who: `the reassignment of ${partition}`, does: "is cancelled" }),
  DeleteControllerNode: () => ({ who: "somebody", does: "deletes the node /controller" }),
  StartSecondBroker: ({ broker: id }) => ({ who: "a second process", does: `starts with the id of broker ${id}` }),
  ResendStopReplica: ({ broker: id, controller }) => ({
    who: `controller ${controller}`,
    does: `sends StopReplica to broker ${id} again`,
  }),
}

/** What a person or a fault did in a step. */
export const deedOf = ({ action, choice }: Step): Happening | undefined => deeds[action]?.(choice as Choice)

/** Of steps that handle a message: who receives it, what it is, and who has sent it, by the names of the choice. */
const messages: Readonly<Record<string, readonly [to: string, message: string, from: string]>> = {
  HandleLeaderAndIsr: ["broker", "LeaderAndIsr", "controller"],
  HandleUpdateMetadata: ["broker", "UpdateMetadata", "controller"],
  HandleStopReplica: ["broker", "StopReplica", "controller"],
  HandleStopReplicaResponse: ["controller", "the answer to StopReplica", "broker"],
  HandleAlterPartition: ["controller", "AlterPartition", "broker"],
  HandleAlterPartitionResponse: ["broker", "the answer to AlterPartition", "controller"],
  HandleControlledShutdown: ["controller", "ControlledShutdown", "broker"],
  HandleControlledShutdownResponse: ["broker", "the answer to ControlledShutdown", "controller"],
  HandleFetch: ["leader", "a fetch", "follower"],
  HandleFetchResponse: ["follower", "the answer to its fetch", "leader"],
  HandleOffsetsForLeaderEpoch: ["leader", "OffsetsForLeaderEpoch", "follower"],
  HandleOffsetsForLeaderEpochResponse: ["follower", "the answer to OffsetsForLeaderEpoch", "leader"],
  HandleListOffsets: ["leader", "ListOffsets", "follower"],
  HandleListOffsetsResponse: ["follower", "the answer to ListOffsets", "leader"],
  HandleProduce: ["broker", "a record", "client"],
  HandleProduceResponse: ["client", "the answer to its record", "broker"],
  HandleConsumerFetch: ["broker", "a fetch", "client"],
  HandleConsumerFetchResponse: ["client", "the answer to its fetch", "broker"],
  HandleMetadata: ["broker", "a request for metadata", "client"],
  HandleMetadataResponse: ["client", "metadata", "broker"],
  HandleLateStopReplica: ["broker", "StopReplica, which is late,", "controller"],
}

/** Without ZooKeeper, the controller has no number. With it, the controller is one of the brokers. */
function process(role: string, choice: Choice): string {
  if (role === "controller" && choice.controller === undefined) return "the controller"
  return `${role === "client" || role === "controller" ? role : "broker"} ${choice[role]}`
}

/** The process as a lane of a picture has it. */
const laneOf = (name: string): string => name.replace(/^the /, "").replace(/^controller (?=\d)/, "broker ")

const minor = (who: string, does: string): Happening => ({ who, does, isMinor: true })

/** Other steps that only prepare something, by action. */
const preparations: Readonly<Record<string, (choice: Choice) => Happening>> = {
  HandleZooKeeper: ({ broker: id }) => minor(`broker ${id}`, "receives an answer or a watch event from ZooKeeper"),
  ConnectToZooKeeper: ({ broker: id }) => minor(`broker ${id}`, "connects to ZooKeeper"),
  ShrinkIsr: ({ leader, follower }) => minor(`broker ${leader}`, `wants broker ${follower} out of the ISR`),
  ShrinkIsrOfSlowFollower: ({ leader, follower }) =>
    minor(`broker ${leader}`, `wants broker ${follower}, which is slow, out of the ISR`),
  ReportDiskFailure: ({ broker: id, controller }) =>
    minor(`controller ${controller}`, `learns that a disk of broker ${id} has failed`),
  ReportOfflineReplicas: ({ broker: id }) => minor(`broker ${id}`, "reports which of its replicas are on failed disks"),
  Produce: ({ client }) => minor(`client ${client}`, "sends a record"),
  Consume: ({ client }) => minor(`client ${client}`, "sends a fetch"),
  RequestMetadata: ({ client, broker: id }) => minor(`client ${client}`, `asks broker ${id} for metadata`),
  ConnectionTimesOut: ({ client, broker: id }) => minor(`client ${client}`, `gives up waiting for broker ${id}`),
  RequestTimesOut: ({ client }) => minor(`client ${client}`, "gives up waiting for an answer"),
}

/** What a step did that handled or sent a message. */
export function deliveryOf({ action, choice }: Step): Happening | undefined {
  const preparation = preparations[action]
  if (preparation !== undefined) return preparation(choice as Choice)
  const message = messages[action]
  if (message === undefined) return undefined
  const [to, what, from] = message
  const [receiver, sender] = [process(to, choice as Choice), process(from, choice as Choice)]
  const happening = received(receiver, what, sender)
  const says = happening.arrow?.says ?? what
  return { ...happening, arrow: { from: laneOf(sender), to: laneOf(receiver), says } }
}
