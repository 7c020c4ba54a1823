import { type Action, action, type Visible } from "../../../../engine/model.ts"
import type { Kafka } from "../../../broker/config.ts"
import { targetReplicas } from "../../../broker/decisions/reassignment.ts"
import { indexOf, paths, topicOf } from "../../../broker/names.ts"
import type { KafkaState, PartitionName } from "../../../broker/state.ts"
import { affords, spend } from "../../../budgets.ts"
import { type Ensemble, writeThroughLeader } from "../../../zookeeper/index.ts"
import { assignmentIn } from "../../controller/assignments.ts"
import type { StoredTopic, Targets } from "../../controller/state.ts"
import { leaderTree } from "../leader-tree.ts"
import { type Replacement, replaced, replacements } from "./reassignment.ts"

type Request = Replacement & { readonly partition: PartitionName }

/** A tool creates /admin/reassign_partitions with a request. If the node exists, it adds the request, as Cruise Control did. */
export const writeReassignment = ({ partitions, brokers }: Kafka, ensemble: Ensemble): Action<KafkaState> =>
  action<KafkaState, Request>("WriteReassignment", {
    kind: "workload",
    cites: ["kafka.reassignment-node"],
    choices: replacements(
      partitions.map((partition) => ({ partition })),
      brokers,
    ),
    guard: (state, request) => affords(state, "reassignments") && withRequest(state, request) !== null,
    effect(draft, request) {
      spend(draft, "reassignments")
      const node = { path: paths.reassignments, data: withRequest(draft, request) }
      const exists = leaderTree(draft)?.nodes[node.path] !== undefined
      writeThroughLeader(
        draft,
        ensemble,
        null,
        exists ? { op: "setData", ...node, version: -1 } : { op: "create", ...node },
      )
    },
  })

/** The next data of the node. Null if the partition is listed already or has no state, or the new broker is not registered. */
function withRequest(state: Visible<KafkaState>, request: Request): Targets | null {
  const { partition, to } = request
  const nodes = leaderTree(state)?.nodes ?? {}
  const listed = nodes[paths.reassignments]?.data as Targets | undefined
  if (listed?.[partition] || !nodes[paths.state(partition)] || !nodes[paths.brokerId(to)]) return null
  const topic = nodes[paths.topic(topicOf(partition))]?.data as StoredTopic
  const target = replaced(targetReplicas(assignmentIn(topic, indexOf(partition))), request)
  return target && { ...listed, [partition]: target }
}
