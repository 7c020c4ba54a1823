import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { type BrokerAndPartition, brokersAndPartitions } from "../../../broker/actions/participants.ts"
import {
  type ElectedLeaderAndIsr,
  offlineElection,
  preferredElection,
} from "../../../broker/decisions/leader-election.ts"
import { topicOf } from "../../../broker/names.ts"
import type { BrokerId, PartitionName } from "../../../broker/state.ts"
import { isEligible, replicasOf, viewForPartition } from "../../controller/context.ts"
import { electLeader } from "../../controller/elect-leader.ts"
import { startTask } from "../../controller/event-queue.ts"
import { recordElection } from "../../controller/fault-history.ts"
import { controllerIn, type StoredPartition, type ZkController } from "../../controller/state.ts"
import { stateInNewEpoch } from "../../controller/transitions.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { idleController } from "./serving-controller.ts"

/** `preferred` gives a partition back to its first replica. `unclean` gives one without a leader any live replica (KIP-460). */
export type ElectionType = "preferred" | "unclean"

/** An administrator requests an election, or the periodic check of the controller starts one. */
export function electionActions(kafka: ZkKafka): Action<ClusterState>[] {
  const cites = ["kafka.preferred-election", "kafka.leader-rebalance"]
  const election = (type: ElectionType) => ({
    choices: brokersAndPartitions(kafka),
    guard(state: Visible<ClusterState>, { broker, partition }: BrokerAndPartition): boolean {
      const controller = idleController(state, broker)
      return controller !== null && typeof decideElection(kafka, controller, partition, type) !== "string"
    },
    effect(draft: Draft<ClusterState>, choice: BrokerAndPartition): void {
      elect(kafka, draft, choice, type)
    },
  })
  const preferred = election("preferred")
  const requested = [
    action("ElectPreferredLeader", { kind: "workload", spends: "preferredElections", cites, ...preferred }),
    action("ElectUncleanLeader", {
      kind: "workload",
      spends: "uncleanElections",
      cites: ["kafka.unclean-election"],
      ...election("unclean"),
    }),
  ]
  const rebalanceLeader = action<ClusterState, BrokerAndPartition>("RebalanceLeader", {
    kind: "protocol",
    cites,
    ...preferred,
    guard: (state, choice) => electsFirstReplica(kafka, state, choice) && !isPaused(kafka, state, choice),
  })
  return kafka.behaviour.autoLeaderRebalance ? [...requested, rebalanceLeader] : requested
}

/** The new leader and ISR, or the name of the error (KafkaController.processReplicaLeaderElection). */
export function decideElection(
  kafka: ZkKafka,
  controller: ZkController,
  partition: PartitionName,
  type: ElectionType,
): ElectedLeaderAndIsr | string {
  const replicas = replicasOf(controller, partition)
  if (replicas.length === 0) return "UNKNOWN_TOPIC_OR_PARTITION"
  if (controller.deletions[topicOf(partition)] !== undefined) return "INVALID_TOPIC_EXCEPTION"
  const stored = controller.states[partition]
  // The controller throws for a partition that never had a leader, and sends no response.
  if (!stored) return "REQUEST_TIMED_OUT"
  // In this view, a broker whose disk with the partition has failed counts as dead.
  const known = viewForPartition(controller, partition)
  const asked = { partition, replicas, stored, isActive: (broker: BrokerId) => isEligible(known, broker) }
  if (type === "preferred") {
    if (stored.leader === replicas[0]) return "ELECTION_NOT_NEEDED"
    const elected = electLeader(kafka, controller, preferredElection, { ...asked, election: "preferred" })
    return elected === null || elected.leader === stored.leader ? "PREFERRED_LEADER_NOT_AVAILABLE" : elected
  }
  if (stored.leader !== null && isEligible(controller, stored.leader)) return "ELECTION_NOT_NEEDED"
  const elected = electLeader(kafka, controller, offlineElection, {
    ...asked,
    election: "failover",
    isUncleanAllowed: true,
  })
  return elected ?? "ELIGIBLE_LEADERS_NOT_AVAILABLE"
}

/** Starts to store the result of an election, if it has one. Returns the controller's response. */
export function elect(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  { broker, partition }: BrokerAndPartition,
  type: ElectionType,
): string {
  const controller = controllerIn(draft, broker)
  const outcome = decideElection(kafka, controller, partition, type)
  if (typeof outcome === "string") return outcome
  const stored = controller.states[partition] as StoredPartition
  const next = stateInNewEpoch(kafka, controller, stored, outcome)
  if (type === "unclean") recordElection(kafka, draft, controller, { partition, next }, "uncleanElection")
  const transitions = [{ partition, next, expected: stored.version }]
  startTask(kafka, draft, broker, { kind: "writing", transitions, ...(type === "preferred" && { isPreferred: true }) })
  return "NONE"
}

/**
 * Whether a preferred election would make the first replica the leader. The periodic check acts only then. A user's election rule
 * could otherwise move the leader in every check, and the cluster would never settle.
 */
function electsFirstReplica(
  kafka: ZkKafka,
  state: Visible<ClusterState>,
  { broker, partition }: BrokerAndPartition,
): boolean {
  const controller = idleController(state, broker)
  if (controller === null) return false
  const outcome = decideElection(kafka, controller, partition, "preferred")
  return typeof outcome !== "string" && outcome.leader === replicasOf(controller, partition)[0]
}

/** Before KAFKA-10149 the periodic check moved no leader while any partition was being reassigned. */
const isPaused = ({ behaviour }: ZkKafka, state: Visible<ClusterState>, { broker }: BrokerAndPartition): boolean =>
  Object.keys(state.controllers[broker]?.reassignments ?? {}).length > 0 &&
  behaviour.rebalanceInReassignment === "pauses"
