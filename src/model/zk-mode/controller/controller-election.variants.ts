import type { Draft } from "immer"
import type { BrokerId } from "../../broker/state.ts"
import type { ZkResult } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import { requestIfPossible } from "../zookeeper-purpose.ts"
import { sendTask } from "./event-queue.ts"

/** Before KAFKA-2437 a replaced controller continued, and stood for election once the other was gone. */
export const continuesWhenReplaced = ({ behaviour }: ZkKafka): boolean => behaviour.controllerResignation === "deleted"

/** Before 0.11 (KAFKA-5310), a controller started its old reassignments again when it was next elected. */
export const remembersReassignments = ({ behaviour }: ZkKafka): boolean =>
  behaviour.resignation === "keepsReassignments"

/** Before KAFKA-928 a broker that had resigned once ignored changes of brokers and topics as a later controller. */
export const ignoresChangesAfterResigning = ({ behaviour }: ZkKafka): boolean => behaviour.laterReigns === "areDeaf"

/** Before KAFKA-1096 every broker watched the controller epoch. */
export const watchesControllerEpoch = ({ behaviour }: ZkKafka): boolean => behaviour.controllerEpoch === "watched"

/** Reads that epoch again, with a watch for the next change. */
export function lookUpEpoch(draft: Draft<ClusterState>, me: BrokerId): void {
  requestIfPossible(draft, me, { kind: "controllerEpoch" }, [
    { op: "getData", path: paths.controllerEpoch, watch: true },
  ])
}

/** A controller took over that epoch, even if another broker had raised it. It then sent its current task again. */
export function handleControllerEpoch(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  [epoch]: readonly ZkResult[],
): void {
  const controller = draft.controllers[me]
  if (!controller || !epoch?.ok || epoch.version === undefined || controller.epochVersion === epoch.version) return
  controller.epoch = Number(epoch.data)
  controller.epochVersion = epoch.version
  sendTask(kafka, draft, me)
}
