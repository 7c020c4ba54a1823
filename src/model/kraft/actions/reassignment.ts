import type { Draft } from "immer"
import type { Action, ActionDefinition } from "../../../engine/model.ts"
import { freeTargets } from "../../broker/actions/free-targets.ts"
import { type BrokerId, type PartitionName, targetReplicas, topicOf } from "../../broker/index.ts"
import { withoutReassignment, withReplicas } from "../controller/reassign.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster, MetadataImage } from "../state.ts"
import { adminRequestAction } from "./request.ts"

interface OnePartition {
  readonly partition: PartitionName
}

const cites = [
  "kraft.reassignment",
  "kraft.reassignment-target",
  "kraft.cancellation",
  "kraft.second-reassignment",
  "kraft.end-at-election",
]

const partitionsOf = ({ kafka }: Kraft): readonly OnePartition[] => kafka.partitions.map((partition) => ({ partition }))

/** An administrator gives partitions to other brokers, or takes that back. */
export function reassignmentActions(kraft: Kraft): Action<KraftCluster>[] {
  const { brokers } = kraft.kafka
  const choices = partitionsOf(kraft)
  return [
    reassignmentAction(
      kraft,
      "ReassignReplica",
      "reassignments",
      choices.flatMap((choice) =>
        brokers.flatMap((from) => brokers.filter((to) => to !== from).map((to) => ({ ...choice, from, to }))),
      ),
      (target, { from, to }) =>
        target.includes(from) && !target.includes(to)
          ? target.map((broker) => (broker === from ? to : broker))
          : undefined,
    ),
    reassignmentAction(kraft, "ReverseReplicas", "reassignments", choices, (target) =>
      target.length > 1 ? target.toReversed() : undefined,
    ),
    adminRequestAction<OnePartition>(
      "CancelReassignment",
      "reassignments",
      cites,
      choices,
      (metadata, { partition }) => withoutReassignment(kraft.rules, metadata, partition),
      recordTarget,
    ),
  ]
}

/** An administrator wants fewer replicas of a partition. */
export const removeReplica = (kraft: Kraft): Action<KraftCluster> =>
  reassignmentAction(
    kraft,
    "RemoveReplica",
    "replicasRemoved",
    partitionsOf(kraft).flatMap((choice) => kraft.kafka.brokers.map((broker) => ({ ...choice, broker }))),
    (target, { broker }) =>
      target.length > 1 && target.includes(broker) ? target.filter((other) => other !== broker) : undefined,
  )

/**
 * An administrator gives a partition any replicas, in any order. `freeTargets` lists all those choices, or fails with the name
 * of this budget if there are too many.
 */
export const reassignPartition = (kraft: Kraft): Action<KraftCluster> =>
  reassignmentAction(
    kraft,
    "ReassignPartition",
    "freeReassignments",
    freeTargets(kraft.kafka, "budgets.freeReassignments"),
    (_, { replicas }) => replicas,
  )

/** A request for other replicas. Undefined where the present target does not allow it. */
const reassignmentAction = <C extends OnePartition>(
  { rules }: Kraft,
  name: string,
  budget: string,
  choices: ActionDefinition<KraftCluster, C>["choices"],
  targetOf: (target: readonly BrokerId[], choice: C) => readonly BrokerId[] | undefined,
): Action<KraftCluster> =>
  adminRequestAction<C>(
    name,
    budget,
    cites,
    choices,
    (metadata, choice) => {
      const target = targetOf(targetIn(metadata, choice), choice)
      return target && withReplicas(rules, metadata, choice.partition, target)
    },
    recordTarget,
  )

/** The replicas of a partition after its reassignment. */
function targetIn({ partitions }: MetadataImage, { partition }: OnePartition): readonly BrokerId[] {
  const registration = partitions[partition]
  return registration === undefined ? [] : targetReplicas(registration)
}

/**
 * For the properties: records the requested target. `asked` lists the targets in the order of the requests, beginning
 * with the replicas before the first one. `added` collects the brokers that the requests add.
 */
export function recordTarget(
  draft: Draft<KraftCluster>,
  choice: OnePartition,
  metadata: MetadataImage,
  after: MetadataImage,
): void {
  const { partition } = choice
  const target = targetIn(after, choice)
  const topicId = metadata.topics[topicOf(partition)]?.topicId ?? 0
  const before = metadata.partitions[partition]?.replicas ?? []
  const known = draft.history.reassigned[partition]
  const { asked, added } = known?.topicId === topicId ? known : { asked: [[...targetIn(metadata, choice)]], added: [] }
  const adding = target.filter((broker) => !before.includes(broker))
  draft.history.reassigned[partition] = { topicId, asked: [...asked, [...target]], added: [...added, ...adding] }
}
