/**
 * Text for the timeline of a counterexample: the brokers' writes to ZooKeeper, the errors and watch events that they
 * receive, and their lost connections.
 */
import type { Happening, InFlightMessage, Step } from "../../../engine/index.ts"
import { brokerIds } from "../../broker/descriptions/focus.ts"
import { formatLeader } from "../../broker/descriptions/messages.ts"
import { type BrokerId, brokerProcess } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { describeMessages } from "../../network/descriptions.ts"
import { linkName } from "../../network/state.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { authoritativeTree, serverProcess, type ZkOperation } from "../../zookeeper/index.ts"
import type { StoredPartition } from "../controller/state.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

/** What brokers write to ZooKeeper, and the watch events that they get. */
export const describeSessionMessages = ({ zkChannels }: ClusterState): readonly InFlightMessage[] =>
  describeMessages(zkChannels, (message, between) => {
    if (message.kind === "WatchEvent")
      return { ...between, name: "watch event", content: message.event.path, isRoutine: true }
    const content = message.kind === "Request" ? message.operations.flatMap(formatWrite).join("; ") : ""
    return content === "" ? undefined : { ...between, name: "write", content }
  })

function formatWrite(operation: ZkOperation): readonly string[] {
  if (operation.op === "multi") return operation.operations.flatMap(formatWrite)
  if (operation.op === "delete") return [`delete ${operation.path}`]
  if (operation.op !== "create" && operation.op !== "setData") return []
  if (!operation.path.endsWith("/state")) return [operation.path]
  const { leader, leaderEpoch, isr } = operation.data as StoredPartition
  return [`${formatLeader(leader, leaderEpoch)}, ISR ${isr}`]
}

/** What brokers receive from ZooKeeper, and what becomes of their connections. */
export const describeSessions = (
  before: ClusterState,
  after: ClusterState,
  { action, choice }: Step,
): readonly Happening[] => [
  ...(action === "HandleZooKeeper" ? describeIncoming(before, (choice as { readonly broker: BrokerId }).broker) : []),
  ...brokerIds(after).flatMap((id) => {
    const [was, is] = [before, after].map(({ zkClients }) => zkClients[brokerProcess(id)])
    const isCut = isUp(after, id) && was?.phase === "connected" && is?.phase === "disconnected"
    const does = "gets no response to its last request to ZooKeeper"
    return [...selectWhere([isCut && was.pending.length > 0, does]), ...describeRegistration(before, after, id)].map(
      (text) => ({
        who: `broker ${id}`,
        does: text,
      }),
    )
  }),
]

/** A broker's node can outlast its session for a moment, and the broker can mistake it for a new one. */
function describeRegistration(before: ClusterState, after: ClusterState, broker: BrokerId): readonly string[] {
  const [was, is] = [before, after].map(({ brokers }) => brokers[broker]?.registeredSession ?? null)
  if (is === null || is === was) return []
  const owner = authoritativeTree(after).nodes[paths.brokerId(broker)]?.ephemeralOwner
  return selectWhere([
    owner !== undefined && owner !== is,
    "treats the node of an earlier session as its new registration",
  ])
}

function describeIncoming({ zkClients, zkChannels }: ClusterState, broker: BrokerId): readonly Happening[] {
  const who = `broker ${broker}`
  const server = zkClients[brokerProcess(broker)]?.server ?? 0
  const message = zkChannels[linkName(serverProcess(server), brokerProcess(broker))]?.[0]
  const failures = message?.kind === "Response" ? message.results.flatMap((one) => (one.ok ? [] : [one])) : []
  const arrow = { from: `ZooKeeper ${server}`, to: who, says: "response or event" }
  return [
    { who, does: "receives a response or a watch event from ZooKeeper", isMinor: true, ...(server > 0 && { arrow }) },
    ...failures
      .filter(({ error }) => error !== "NoNode")
      .map(
        ({ error, path }): Happening => ({
          who,
          does: `gets ${error} from ZooKeeper${path ? ` for ${path}` : ""}`,
          // Every broker tries to become the controller, and to create the top-level nodes.
          ...(error === "NodeExists" && path !== paths.brokerId(broker) && { isRoutine: true }),
        }),
      ),
  ]
}
