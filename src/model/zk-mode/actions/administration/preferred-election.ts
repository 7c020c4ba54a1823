import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { type BrokerAndPartition, brokersAndPartitions } from "../../../broker/actions/participants.ts"
import { preferredElection } from "../../../broker/decisions/leader-election.ts"
import { topicOf } from "../../../broker/names.ts"
import { isEligible, knownFor, replicasOf } from "../../controller/context.ts"
import { startTask } from "../../controller/event-queue.ts"
import { stateInNewEpoch } from "../../controller/transitions.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { servingController } from "./serving-controller.ts"

/** An administrator, or the periodic check of the controller, gives a partition back to its preferred leader. */
export function preferredElectionActions(kafka: ZkKafka): Action<ClusterState>[] {
  const electPreferredLeader = action<ClusterState, BrokerAndPartition>("ElectPreferredLeader", {
    kind: "workload",
    spends: "preferredElections",
    cites: ["kafka.preferred-election", "kafka.leader-rebalance"],
    choices: brokersAndPartitions(kafka),
    guard: (state, choice) => canElect(state, choice),
    effect: (draft, choice) => elect(kafka, draft, choice),
  })

  const rebalanceLeader = action<ClusterState, BrokerAndPartition>("RebalanceLeader", {
    kind: "protocol",
    cites: ["kafka.preferred-election", "kafka.leader-rebalance"],
    choices: brokersAndPartitions(kafka),
    guard: (state, choice) => canElect(state, choice) && !isPaused(kafka, state, choice),
    effect: (draft, choice) => elect(kafka, draft, choice),
  })

  return kafka.behaviour.autoLeaderRebalance ? [electPreferredLeader, rebalanceLeader] : [electPreferredLeader]
}

/** Before KAFKA-10149 the periodic check moved no leader while any partition was being reassigned. */
const isPaused = ({ behaviour }: ZkKafka, state: Visible<ClusterState>, { broker }: BrokerAndPartition): boolean =>
  Object.keys(state.controllers[broker]?.reassignments ?? {}).length > 0 &&
  behaviour.rebalanceInReassignment === "pauses"

function canElect(state: Visible<ClusterState>, { broker, partition }: BrokerAndPartition): boolean {
  const controller = servingController(state, broker)
  const stored = controller?.states[partition]
  if (!controller || !stored || controller.task !== null) return false
  if (controller.deletions[topicOf(partition)] !== undefined) return false
  const preferred = replicasOf(controller, partition)[0]
  return (
    preferred !== stored.leader &&
    preferred !== undefined &&
    isEligible(knownFor(controller, partition), preferred) &&
    stored.isr.includes(preferred)
  )
}

function elect(kafka: ZkKafka, draft: Draft<ClusterState>, { broker, partition }: BrokerAndPartition): void {
  const controller = draft.controllers[broker]
  const stored = controller?.states[partition]
  if (!controller || !stored) return
  const elected = preferredElection(replicasOf(controller, partition), stored.isr, (other) =>
    isEligible(knownFor(controller, partition), other),
  )
  if (elected === null) return
  const next = stateInNewEpoch(kafka, controller, stored, elected)
  startTask(kafka, draft, broker, { kind: "writing", transitions: [{ partition, next, expected: stored.version }] })
}
