import type { Draft } from "immer"
import { stopServing } from "../../broker/actions/brokers/lifecycle.ts"
import { type BrokerId, brokerProcess, freshBroker, type Kafka } from "../../broker/index.ts"
import { drop } from "../../network/channels.ts"
import { controllerProcess } from "../names.ts"
import type { KraftCluster } from "../state.ts"

/** Starts a broker's process with what is on its disks. It accepts requests once it may lead. */
export function startBroker(draft: Draft<KraftCluster>, broker: BrokerId): void {
  draft.brokers[broker] = { ...freshBroker(), isStarting: true }
}

/** Stops a broker's process. Requests that it has sent to the controller may still arrive. */
export function stopBroker(
  kafka: Kafka,
  draft: Draft<KraftCluster>,
  broker: BrokerId,
  status: "crashed" | "removed",
  how: "cleanly" | "atOnce",
): void {
  const stoppedCleanly = how === "cleanly" ? (draft.brokers[broker]?.brokerEpoch ?? null) : null
  stopServing(kafka, draft, broker, status)
  draft.followers[broker] = { position: null, registering: null, stoppedCleanly }
  drop(draft.controllerChannels, controllerProcess, brokerProcess(broker))
}

/** The mark of a clean shutdown is a file in each log directory, so a broker with an empty disk has none. */
export function forgetCleanStop(draft: Draft<KraftCluster>, broker: BrokerId): void {
  const follower = draft.followers[broker]
  if (follower) follower.stoppedCleanly = null
}
