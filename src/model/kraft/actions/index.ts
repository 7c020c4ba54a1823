import { type Action, action } from "../../../engine/model.ts"
import { checkpointActions } from "../../broker/actions/brokers/checkpoints.ts"
import { lifecycleActions } from "../../broker/actions/brokers/lifecycle.ts"
import { retentionActions } from "../../broker/actions/brokers/retention.ts"
import { clientActions } from "../../broker/actions/clients/index.ts"
import { withReplacedBrokers } from "../../broker/actions/clients/replaced-brokers.ts"
import { replicationActions } from "../../broker/actions/replication/index.ts"
import { shrinkIsrJointly } from "../../broker/actions/replication/shrink-isr.ts"
import type { BrokerId } from "../../broker/index.ts"
import { type Budgets, withFollowUpSteps } from "../../budgets.ts"
import { processesWithKraft } from "../brokers/processes.ts"
import { removeRegistration } from "../controller/brokers.ts"
import { listsDeletedTopic } from "../controller/elr-index.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import { ofBrokersInNodes, ofControllersInNodes } from "../nodes.ts"
import { votersActions } from "../quorum/index.ts"
import type { VoterId } from "../quorum/voters.ts"
import type { KraftCluster } from "../state.ts"
import { administrationActions, electUncleanLeader } from "./administration.ts"
import { alterPartitionActions } from "./alter-partition.ts"
import { brokerActions } from "./brokers.ts"
import { diskFailureActions } from "./disk-failure.ts"
import { loadSnapshot } from "./metadata.ts"
import { assignReplicasToDirs } from "./new-disk.ts"
import { electPeriodically, rebalanceLeader } from "./periodic-election.ts"
import { quorumActions } from "./quorum.ts"
import { reassignPartition, removeReplica } from "./reassignment.ts"
import { registerAgain, registerBeforeFencing } from "./registration.ts"
import { startSecondBroker } from "./second-broker.ts"
import { sessionActions } from "./sessions.ts"
import { createMissingTopic } from "./topic-creation.ts"

/**
 * An operator tells the controller that a broker is gone for good. Nothing may depend on it. So it is workload, which
 * healing never runs. It is impossible while a stale entry in the controller's ELR index would make the controller
 * throw.
 */
const unregisterBroker = (kraft: Kraft): Action<KraftCluster> =>
  action<KraftCluster, { readonly broker: BrokerId }>("UnregisterBroker", {
    kind: "workload",
    cites: ["kraft.registration"],
    choices: kraft.kafka.brokers.map((broker) => ({ broker })),
    guard: (state, { broker }) =>
      kraft.isActive(state) &&
      state.brokers[broker]?.status === "removed" &&
      newestVersion(state).metadata.brokers[broker] !== undefined &&
      !listsDeletedTopic(newestVersion(state).metadata, broker),
    effect(draft, { broker }) {
      draft.controller.sessions = draft.controller.sessions.filter((other) => other !== broker)
      append(draft, removeRegistration(kraft.rules, newestVersion(draft).metadata, broker))
    },
  })

/**
 * Allows these actions only while the quorum has an active controller. If the voters are not modelled, it always has.
 */
const whileActive = (
  { isActive }: Kraft,
  voters: readonly VoterId[],
  actions: readonly Action<KraftCluster>[],
): readonly Action<KraftCluster>[] =>
  voters.length === 0
    ? actions
    : actions.map((one) => ({ ...one, guard: (state, choice) => isActive(state) && one.guard(state, choice) }))

/**
 * The actions of the quorum, the controller, the brokers, the clients and the administrators. `voters` is empty with `grain:
 * log`. The two functions `of…InNodes` make the roles of a combined node stop and start together.
 */
export const kraftActions = (kraft: Kraft, budgets: Budgets, voters: readonly VoterId[]): Action<KraftCluster>[] => [
  ...checkpointActions(kraft.kafka),
  ...(voters.length === 0
    ? quorumActions(kraft)
    : ofControllersInNodes(kraft, voters, votersActions(kraft, voters, budgets))),
  ...ofBrokersInNodes(kraft, listOtherActions(kraft, budgets, voters)),
]

/**
 * `withReplacedBrokers` lets clients reach the old process of a broker whose id a second process has taken. `withFollowUpSteps`
 * leaves out the report of a failed disk if no disk can fail.
 */
const listOtherActions = (kraft: Kraft, budgets: Budgets, voters: readonly VoterId[]): Action<KraftCluster>[] => [
  ...sessionActions(kraft),
  ...brokerActions(kraft),
  ...alterPartitionActions(kraft),
  ...replicationActions(kraft.kafka),
  shrinkIsrJointly(kraft.kafka),
  ...withReplacedBrokers(kraft.kafka, budgets, clientActions(kraft.kafka)),
  ...whileActive(kraft, voters, [
    ...administrationActions(kraft),
    removeReplica(kraft),
    reassignPartition(kraft),
    electPeriodically(kraft),
    ...(kraft.rebalancesLeaders ? [rebalanceLeader(kraft)] : []),
    createMissingTopic(kraft),
    electUncleanLeader(kraft),
    loadSnapshot(kraft),
    registerBeforeFencing(kraft),
    registerAgain(kraft),
    startSecondBroker(kraft),
  ]),
  ...lifecycleActions(kraft.kafka, processesWithKraft(kraft)),
  ...retentionActions(kraft.kafka),
  unregisterBroker(kraft),
  assignReplicasToDirs(kraft),
  ...withFollowUpSteps(budgets, diskFailureActions(kraft)),
]
