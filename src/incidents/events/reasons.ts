// Says in Kafka's and ZooKeeper's terms why a fault or a request cannot happen. A reason is given only if it holds in
// the state.

import {
  findPartition,
  isKraft,
  type KafkaClusterState,
  storedMetadata,
} from "../../../properties/kafka/stored-partitions.ts"
import type { Step } from "../../engine/index.ts"
import { brokerProcess, clientProcess, noBroker, replicaName, topicOf } from "../../model/broker/index.ts"
import { connected } from "../../model/network/channels.ts"
import { leaderServer, type ZooKeeperState } from "../../model/zookeeper/index.ts"
import { isRecord } from "../../support/collections.ts"
import { controllerRequests, explainAdminRefusal, hasController } from "./admin-refusals.ts"

export { hasController }

/** A reason ends with the error that a client would get, if there is one: `(TOPIC_ALREADY_EXISTS)`, `(NodeExists)`. */
export const findErrorName = (reason: string): string | undefined => /\(([A-Z][A-Za-z_]+)\)$/.exec(reason)?.[1]

/** The fields of the events' choices. Each action has only some of them. */
interface Choice {
  readonly broker?: number
  readonly server?: number
  readonly voter?: number
  readonly client?: number | string
  readonly topic?: string
  readonly partition?: string
}

/** Undefined if the state is of another model, or if the reason is none of the usual ones. */
export function explainImpossible(state: object, { action, choice }: Step): string | undefined {
  if (!isRecord(choice)) return undefined
  const ofEnsemble = "zkClients" in state ? explainInEnsemble(state as ZooKeeperState, action, choice) : undefined
  if (ofEnsemble !== undefined || !("replicas" in state && "clientChannels" in state)) return ofEnsemble
  const cluster = state as KafkaClusterState
  if (action === "Produce") return explainWrite(cluster, choice)
  if (controllerRequests.includes(action)) return explainAdminRefusal(cluster, action, choice)
  return explainProcess(cluster, action, choice) ?? explainRequest(cluster, action, choice)
}

function explainUptime(process: string, action: string, isUp: boolean | undefined): string | undefined {
  if (action.startsWith("Restart")) return isUp ? `${process} is running, so it must crash or stop first` : undefined
  return isUp === false ? `${process} is already down` : undefined
}

function explainInEnsemble(state: ZooKeeperState, action: string, { server, client }: Choice): string | undefined {
  if (server !== undefined && /^(Crash|Restart)Server/.test(action))
    return explainUptime(`ZooKeeper server ${server}`, action, state.servers[server]?.up)
  const phase = /^Client|^ExpireSession/.test(action) ? state.zkClients[client ?? ""]?.phase : undefined
  if (phase === undefined) return undefined
  if (leaderServer(state) === null) return "the ensemble has no quorum, so no server serves clients (ConnectionLoss)"
  return phase === "connected" ? undefined : `${client} is not connected to a server (ConnectionLoss)`
}

function explainProcess(state: KafkaClusterState, action: string, { broker, voter }: Choice): string | undefined {
  if (voter !== undefined && isKraft(state) && /^(Crash|Restart)Controller/.test(action))
    return explainUptime(`controller ${voter}`, action, state.quorum[voter]?.isUp)
  const status = state.brokers[broker ?? noBroker]?.status
  if (status === undefined || !/Broker|^ExpireSession|^FailDisk/.test(action)) return undefined
  if (action === "AddBroker") return status === "absent" ? undefined : `broker ${broker} is already in the cluster`
  if (status === "absent") return `broker ${broker} has not been added to the cluster`
  if (status === "removed") return `broker ${broker} was removed permanently`
  const isUnregistered = action === "ExpireSession" && storedMetadata(state).brokers[broker ?? noBroker] === undefined
  return (
    explainUptime(`broker ${broker}`, action, status === "up") ??
    (isUnregistered ? `broker ${broker} has no session that could expire` : undefined)
  )
}

function explainWrite(state: KafkaClusterState, { client = 1, partition }: Choice): string | undefined {
  const producer = clientProcess(Number(client))
  const { requests = [], batches = [] } = state.clients[producer]?.pipeline ?? {}
  const [pending] = [...requests, ...batches]
  if (pending !== undefined) return `the producer still waits for the acknowledgement of r${pending.value}`
  const leader = findPartition(state, partition)?.leader
  if (leader === undefined) return `${partition} does not exist (UNKNOWN_TOPIC_OR_PARTITION)`
  if (leader === null && storedMetadata(state).topics[topicOf(partition ?? "")]?.isBeingDeleted)
    return `${partition} is being deleted (UNKNOWN_TOPIC_OR_PARTITION)`
  if (leader === null) return `${partition} has no leader (LEADER_NOT_AVAILABLE)`
  if (state.brokers[leader]?.status !== "up") return `broker ${leader}, the leader of ${partition}, is down`
  if (!connected(state.links, producer, brokerProcess(leader)))
    return `the producer cannot reach broker ${leader}, the leader of ${partition}`
  if (state.replicas[replicaName(leader, partition ?? "")]?.isOffline)
    return `the disk of broker ${leader}, the leader of ${partition}, has failed (KAFKA_STORAGE_ERROR)`
  const known = state.clients[producer]?.metadata?.partitions[partition ?? ""]?.leader
  return known === leader ? undefined : `the producer has not learned that broker ${leader} leads ${partition}`
}

/** Any other step that names a topic or a partition. */
function explainRequest(state: KafkaClusterState, action: string, choice: Choice): string | undefined {
  const topic = choice.topic ?? (choice.partition && topicOf(choice.partition))
  if (!topic) return undefined
  if (!hasController(state) && !/^Delete.*Record|^FailDisk|^LookUp|^ShrinkIsr|^Consume/.test(action))
    return `the cluster has no active controller${isKraft(state) || leaderServer(state) ? "" : ", because ZooKeeper has no quorum"}`
  const stored = storedMetadata(state).topics[topic]
  if (stored?.isBeingDeleted) return `topic ${topic} is marked for deletion, which is not complete`
  return stored === undefined ? `topic ${topic} does not exist (UNKNOWN_TOPIC_OR_PARTITION)` : undefined
}
