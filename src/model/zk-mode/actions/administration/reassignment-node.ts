import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { targetReplicas } from "../../../broker/decisions/reassignment.ts"
import { indexOf, topicOf } from "../../../broker/names.ts"
import type { PartitionName } from "../../../broker/state.ts"
import { type EnsembleSetup, writeThroughLeader } from "../../../zookeeper/index.ts"
import { assignmentIn } from "../../controller/assignments.ts"
import type { ReassignmentTargets, StoredTopic } from "../../controller/state.ts"
import type { ZkKafka } from "../../kafka.ts"
import { leaderTree } from "../../leader-tree.ts"
import { paths } from "../../paths.ts"
import type { ClusterState } from "../../state.ts"
import { applyMove, listMoves, type ReplicaMove } from "./reassignment.ts"

type Request = ReplicaMove & { readonly partition: PartitionName }

/** A tool creates /admin/reassign_partitions with a request. If the node exists, it adds the request, as Cruise Control did. */
export const writeReassignment = ({ partitions, brokers }: ZkKafka, ensemble: EnsembleSetup): Action<ClusterState> =>
  action<ClusterState, Request>("WriteReassignment", {
    kind: "workload",
    spends: "reassignments",
    cites: ["kafka.reassignment-node"],
    choices: listMoves(
      partitions.map((partition) => ({ partition })),
      brokers,
    ),
    guard: (state, request) => withRequest(ensemble, state, request) !== null,
    effect(draft, request) {
      const node = { path: paths.reassignments, data: withRequest(ensemble, draft, request) }
      const exists = leaderTree(draft, ensemble.replacedRules)?.nodes[node.path] !== undefined
      writeThroughLeader(
        draft,
        ensemble,
        null,
        exists ? { op: "setData", ...node, version: -1 } : { op: "create", ...node },
      )
    },
  })

/** The next data of the node. Null if the partition is listed already or has no state, or the new broker is not registered. */
function withRequest(
  ensemble: EnsembleSetup,
  state: Visible<ClusterState>,
  request: Request,
): ReassignmentTargets | null {
  const { partition, to } = request
  const nodes = leaderTree(state, ensemble.replacedRules)?.nodes ?? {}
  const listed = nodes[paths.reassignments]?.data as ReassignmentTargets | undefined
  if (listed?.[partition] || !nodes[paths.state(partition)] || !nodes[paths.brokerId(to)]) return null
  const topic = nodes[paths.topic(topicOf(partition))]?.data as StoredTopic
  const target = applyMove(targetReplicas(assignmentIn(topic, indexOf(partition))), request)
  return target && { ...listed, [partition]: target }
}
