import type { Draft } from "immer"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ZkController } from "./state.ts"
import { isTracked } from "./untracked-replicas.ts"

/**
 * The controller tries to elect missing leaders only at some events, and a reassignment is none of them
 * (PartitionStateMachine.triggerOnlinePartitionStateChange).
 */

type PartitionState = NonNullable<ZkController["unelected"]>[PartitionName]

/**
 * A reassignment or a shutdown has changed the candidates of a partition that has no leader now. Its election waits.
 * `unelected` lists the waiting partitions with their state in Kafka's PartitionStateMachine, and an earlier entry
 * stays. An `offline` partition is also elected when a broker starts. One whose leader a reassignment has removed still
 * counts as `online`, so a broker's start does not elect it.
 */
export function postponeElection(
  kafka: ZkKafka,
  controller: Draft<ZkController>,
  partition: PartitionName,
  state: PartitionState,
): void {
  if (!electsAtOnce(kafka)) controller.unelected = { [partition]: state, ...controller.unelected }
}

/** Ends the wait of some partitions. Without a condition it ends that of all, as the failure of a replica does. */
export function resumeElections(
  controller: Draft<ZkController>,
  isDue: (partition: PartitionName, state: PartitionState) => boolean = () => true,
): void {
  if (!controller.unelected) return
  const left = Object.entries(controller.unelected).filter(([partition, state]) => !isDue(partition, state))
  if (left.length > 0) controller.unelected = Object.fromEntries(left)
  else delete controller.unelected
}

/**
 * A replica has failed. Every partition without a live leader is due for an election, and a leader that is shutting down does not
 * count as live (ControllerContext.partitionsWithOfflineLeader). A dead leader stays in the state if its replica cannot change.
 */
export function electAfterFailure(controller: Draft<ZkController>): void {
  resumeElections(controller)
  const dead = Object.entries(controller.states).flatMap(([partition, { leader }]) => {
    if (leader === null || controller.live[leader] !== undefined) return []
    return controller.failsReplicaChanges || !isTracked(controller, partition, leader) ? [leader] : []
  })
  setOfflineLeaders(controller, [...controller.shuttingDown, ...dead])
}

/** Sets the brokers whose partitions count as leaderless, although they are still stored as the leaders. */
export function setOfflineLeaders(controller: Draft<ZkController>, brokers: readonly BrokerId[]): void {
  if (brokers.length > 0) controller.offlineLeaders = [...new Set(brokers)].sort((a, b) => a - b)
  else delete controller.offlineLeaders
}

/** A fix that no release has: the controller tries an election after each change of a partition without a leader. */
const electsAtOnce = ({ behaviour }: ZkKafka): boolean => behaviour.leaderlessReassignment === "elects"
