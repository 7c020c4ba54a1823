import type { Action, ActionKind, Model } from "../../../../engine/index.ts"
import { functionAction } from "../../follow/function-action.ts"
import { acknowledged, refused, sends } from "./producing.ts"
import { ends, read, sendsFinalRead } from "./reading.ts"
import { emptyPartition, type Next, type Partition, type Rules } from "./state.ts"
import { deletesTopic, namesLeader, requestsDeletion } from "./topic.ts"
import { written } from "./writing.ts"

/**
 * A partition as its clients know it. There are no replicas, no ISR and no messages: only requests, and a log of committed
 * records. A history brings the choices of all steps.
 */
export function visiblePartition(rules: Rules): Model<Partition> {
  const step = <C>(
    name: string,
    kind: ActionKind,
    next: (state: Partition, choice: C, rules: Rules) => Next,
  ): Action<Partition> => functionAction<Partition, C>(name, kind, [], (state, choice) => next(state, choice, rules))

  return {
    name: "partition",
    initial: emptyPartition,
    components: {
      sent: "one",
      logs: "one",
      changed: "one",
      deletions: "one",
      leaders: "one",
      finalReads: "one",
    },
    actions: [
      step("Produce", "workload", sends),
      step("Write", "protocol", written),
      step("Acknowledged", "protocol", acknowledged),
      step("Refused", "protocol", refused),
      step("ReadFinally", "workload", sendsFinalRead),
      step("Fetched", "protocol", read),
      step("RequestDeletion", "workload", requestsDeletion),
      step("DeleteTopic", "protocol", (state) => deletesTopic(state, rules)),
      step("LeaderIsNamed", "protocol", namesLeader),
      step("End", "workload", (state) => ends(state, rules)),
    ],
  }
}
