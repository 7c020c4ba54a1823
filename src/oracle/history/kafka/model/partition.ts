import type { Action, ActionKind, Model } from "../../../../engine/index.ts"
import { functionAction } from "../../follow/function-action.ts"
import { acknowledge, reject, send } from "./producing.ts"
import { endHistory, read, sendFinalRead } from "./reading.ts"
import {
  emptyPartition,
  type NextVisiblePartition,
  type VisiblePartition,
  type VisiblePartitionRules,
} from "./state.ts"
import { deleteTopic, recordLeader, requestDeletion } from "./topic.ts"
import { write } from "./writing.ts"

/**
 * A partition as its clients know it. There are no replicas, no ISR and no messages: only requests, and a log of committed
 * records. No action lists any choices, because the lines of a history supply them.
 */
export function visiblePartition(rules: VisiblePartitionRules): Model<VisiblePartition> {
  const step = <C>(
    name: string,
    kind: ActionKind,
    next: (state: VisiblePartition, choice: C, rules: VisiblePartitionRules) => NextVisiblePartition,
  ): Action<VisiblePartition> =>
    functionAction<VisiblePartition, C>(name, kind, [], (state, choice) => next(state, choice, rules))

  return {
    name: "partition",
    initial: emptyPartition,
    // A hint for the engine: each field of the state is compared as a whole.
    components: {
      sent: "one",
      logs: "one",
      changed: "one",
      deletions: "one",
      leaders: "one",
      finalReads: "one",
    },
    actions: [
      step("Produce", "workload", send),
      step("Write", "protocol", write),
      step("Acknowledged", "protocol", acknowledge),
      step("Refused", "protocol", reject),
      step("ReadFinally", "workload", sendFinalRead),
      step("Fetched", "protocol", read),
      step("RequestDeletion", "workload", requestDeletion),
      step("DeleteTopic", "protocol", (state) => deleteTopic(state, rules)),
      step("LeaderIsNamed", "protocol", recordLeader),
      step("End", "workload", (state) => endHistory(state, rules)),
    ],
  }
}
