import type { Draft } from "immer"
import type { Visible } from "../../../../engine/model.ts"
import { isUp } from "../../../broker/liveness.ts"
import { brokerProcess } from "../../../broker/names.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { canRequest, request, type ZkOperation } from "../../../zookeeper/index.ts"
import type { ZkController } from "../../controller/state.ts"
import type { ClusterState } from "../../state.ts"
import type { ZooKeeperPurpose } from "../../zookeeper-purpose.ts"

/** The controller of a broker, if that broker believes that it is the controller and can send requests to ZooKeeper. */
export const servingController = (state: Visible<ClusterState>, broker: BrokerId) =>
  isUp(state, broker) && canRequest(state, brokerProcess(broker)) ? state.controllers[broker] : null

/** The serving controller of a broker, if it handles no event at the moment. */
export function idleController(state: Visible<ClusterState>, broker: BrokerId): ZkController | null {
  if (state.controllers[broker] === null) return null
  const controller = servingController(state, broker)
  return controller?.task === null ? controller : null
}

/** Writes an administrator's change to ZooKeeper. Nobody waits for the response. */
export function writeToZooKeeper(
  draft: Draft<ClusterState>,
  broker: BrokerId,
  operations: readonly ZkOperation[],
): void {
  const purpose: ZooKeeperPurpose = { kind: "administration" }
  request(draft, brokerProcess(broker), operations, purpose)
}
