import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { type BrokerAndPartition, brokersAndPartitions } from "../../../broker/actions/participants.ts"
import { offlineElection } from "../../../broker/decisions/leader-election.ts"
import { topicOf } from "../../../broker/names.ts"
import { isEligible, knownFor, replicasOf } from "../../controller/context.ts"
import { startTask } from "../../controller/event-queue.ts"
import type { Transition } from "../../controller/state.ts"
import { stateInNewEpoch } from "../../controller/transitions.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { servingController } from "./serving-controller.ts"

/** An administrator gives a partition without a leader any live replica as its leader (KIP-460). */
export const electUncleanLeader = (kafka: ZkKafka): Action<ClusterState> =>
  action<ClusterState, BrokerAndPartition>("ElectUncleanLeader", {
    kind: "workload",
    spends: "uncleanElections",
    cites: ["kafka.unclean-election"],
    choices: brokersAndPartitions(kafka),
    guard: (state, choice) => election(kafka, state, choice) !== null,
    effect(draft, choice) {
      const transition = election(kafka, draft, choice)
      if (transition === null) return
      startTask(kafka, draft, choice.broker, { kind: "writing", transitions: [transition] })
    },
  })

/** What the controller writes, or null if the partition has a live leader, or nobody can lead. */
function election(
  kafka: ZkKafka,
  state: Visible<ClusterState>,
  { broker, partition }: BrokerAndPartition,
): Transition | null {
  const controller = servingController(state, broker)
  const stored = controller?.states[partition]
  if (!controller || !stored || controller.task !== null) return null
  if (controller.deletions[topicOf(partition)] !== undefined) return null
  const known = knownFor(controller, partition)
  if (stored.leader !== null && known.live[stored.leader] !== undefined) return null
  const isLive = (other: number): boolean => isEligible(known, other)
  const elected = offlineElection(replicasOf(controller, partition), stored.isr, isLive, true)
  if (elected === null) return null
  return { partition, next: stateInNewEpoch(kafka, controller, stored, elected), expected: stored.version }
}
