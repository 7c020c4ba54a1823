/** Quorate 0.5.0 and earlier began a deletion without a write to ZooKeeper. Their traces lack the steps of that write. */

import type { Step } from "../../../engine/index.ts"
import { brokerProcess } from "../../../model/broker/names.ts"
import { linkName } from "../../../model/network/state.ts"
import type { ClusterState } from "../../../model/zk-mode/state.ts"
import { serverProcess } from "../../../model/zookeeper/index.ts"

/**
 * Called when an old trace is read, for a step that today's model refuses. If the controller is still taking replicas
 * offline, it has not sent StopReplica yet. Then this returns the steps that serve its requests to ZooKeeper and handle
 * the responses, followed by the step itself. Undefined if no version allowed the step.
 */
export function replaceFormerStep(state: ClusterState, step: Step): readonly Step[] | undefined {
  if (step.action !== "HandleStopReplica") return undefined
  const { controller: broker } = step.choice as { readonly controller: number }
  const client = brokerProcess(broker)
  const server = state.zkClients[client]?.server ?? null
  if (!state.controllers[broker]?.goingOffline || server === null) return undefined
  const serve = { action: "ServeRequest", choice: { server, client } }
  const handle = { action: "HandleZooKeeper", choice: { broker } }
  const requests = state.zkChannels[linkName(client, serverProcess(server))] ?? []
  const arrived = state.zkChannels[linkName(serverProcess(server), client)] ?? []
  return [...requests.map(() => serve), ...[...arrived, ...requests].map(() => handle), step]
}
