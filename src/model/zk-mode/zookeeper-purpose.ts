import type { Draft } from "immer"
import { brokerProcess } from "../broker/names.ts"
import type { BrokerId, PartitionName, TopicName } from "../broker/state.ts"
import { canRequest, request, type ZkOperation } from "../zookeeper/index.ts"
import type { ClusterState } from "./state.ts"

/** Why a broker sent a request to ZooKeeper. The broker needs it to handle the response. */
export type ZooKeeperPurpose =
  /** Create the node of this broker's id. */
  | { readonly kind: "register" }
  /** Find out which session owns the node of this broker's id, and watch it. */
  | { readonly kind: "registrationOwner" }
  /** Read the configuration of the topics. */
  | { readonly kind: "topicConfigs" }
  /** Read whether there is a controller, and the last controller epoch. */
  | { readonly kind: "controllerLookup" }
  /** Read the controller epoch after it has changed. */
  | { readonly kind: "controllerEpoch" }
  /** Become the controller in this epoch. */
  | { readonly kind: "controllerElection"; readonly epoch: number }
  /** Carry out the current task of the controller of this epoch. */
  | { readonly kind: "controllerTask"; readonly epoch: number }
  /** Store a new ISR, as the leader in this epoch. */
  | { readonly kind: "isrChange"; readonly partition: PartitionName; readonly leaderEpoch: number }
  /** Read a topic that an administrator wants to give more partitions. */
  | { readonly kind: "expansion"; readonly topic: TopicName }
  /** Store the settings of a topic, and notify the brokers. */
  | { readonly kind: "configChange"; readonly topic: TopicName }
  /** Store another change of an administrator. Nobody waits for the response. */
  | { readonly kind: "administration" }

/** A broker sends a request to ZooKeeper, if its client can send one now. */
export function requestIfPossible(
  draft: Draft<ClusterState>,
  me: BrokerId,
  purpose: ZooKeeperPurpose,
  operations: readonly ZkOperation[],
): void {
  if (canRequest(draft, brokerProcess(me))) request(draft, brokerProcess(me), operations, purpose)
}
