/**
 * How a broker's process starts and stops with KRaft. `followers[broker]` is the broker's state as a reader of the
 * metadata log. Its `stoppedCleanly` stands for Kafka's clean shutdown file, and holds the broker epoch at the last
 * clean stop. At the next registration it tells the controller whether the broker may have lost records.
 */
import type { Draft } from "immer"
import { checkpointAtShutdown } from "../../broker/actions/brokers/checkpoints.ts"
import { type BrokerLifecycle, stopServing } from "../../broker/actions/brokers/lifecycle.ts"
import { recordFailure } from "../../broker/fault-history.ts"
import { type BrokerId, brokerProcess, type Kafka, newBroker } from "../../broker/index.ts"
import { drop } from "../../network/channels.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import { tracksDirectories } from "../controller/directories.ts"
import type { Kraft } from "../kraft.ts"
import { metadataInLog } from "../metadata-in-log.ts"
import { controllerProcess } from "../names.ts"
import type { KraftCluster } from "../state.ts"

/** The processes of a cluster with KRaft. */
export const processesWithKraft = ({ kafka, rules }: Kraft): BrokerLifecycle<KraftCluster> => ({
  start: startBroker,
  stop: (draft, broker, status) => stopBroker(kafka, draft, broker, status, "atOnce"),
  hasFlushed: ({ followers }, broker) => followers[broker]?.stoppedCleanly != null,
  emptyDisk: (draft, broker) => replaceDisk(rules, draft, broker),
  metadata: metadataInLog,
})

/** Starts a broker's process with what is on its disks. It accepts requests once it may lead. */
export function startBroker(draft: Draft<KraftCluster>, broker: BrokerId): void {
  draft.brokers[broker] = { ...newBroker(), isStarting: true }
}

/** What a broker registers with unless all its log directories have the same mark (LogManager.readBrokerEpochFromCleanShutdownFiles). */
const noEpoch = -1

/** Stops a broker's process. Requests that it has sent to the controller may still arrive. */
export function stopBroker(
  kafka: Kafka,
  draft: Draft<KraftCluster>,
  broker: BrokerId,
  status: "crashed" | "removed",
  how: "cleanly" | "atOnce",
): void {
  const { disk, hasNewDisk, hasFailedDisk, stoppedCleanly: earlierMark = null } = draft.followers[broker] ?? {}
  const epoch = hasFailedDisk ? noEpoch : (draft.brokers[broker]?.brokerEpoch ?? null)
  const mark = how === "cleanly" ? epoch : null
  recordFailure(kafka, draft, broker, mark === null || hasFailedDisk ? "unclean" : "other")
  if (how === "cleanly") checkpointAtShutdown(kafka, draft, broker)
  stopServing(kafka, draft, broker, status)
  // A process that has not loaded its logs leaves the mark of the last clean shutdown as it is.
  const stoppedCleanly = mark ?? earlierMark
  draft.followers[broker] = {
    position: null,
    registering: null,
    stoppedCleanly,
    ...(disk && { disk }),
    ...(hasNewDisk && { hasNewDisk }),
  }
  drop(draft.controllerChannels, controllerProcess, brokerProcess(broker))
}

/** A new disk has a new directory id, and lacks the file that marks a clean shutdown. */
function replaceDisk(rules: KraftBehaviour, draft: Draft<KraftCluster>, broker: BrokerId): void {
  const follower = draft.followers[broker]
  if (!follower) return
  follower.stoppedCleanly = null
  if (!tracksDirectories(rules)) return
  follower.disk = (follower.disk ?? 0) + 1
  follower.hasNewDisk = true
}
