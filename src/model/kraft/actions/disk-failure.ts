import { sameData } from "../../../engine/data.ts"
import { type Action, action } from "../../../engine/model.ts"
import { failDiskAction, hasLastDirectory, stopReplica } from "../../broker/actions/brokers/disk-failure.ts"
import { recordFailure } from "../../broker/fault-history.ts"
import { type BrokerId, type Kafka, type PartitionName, replicaName } from "../../broker/index.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import { stopBroker } from "../brokers/processes.ts"
import { reachesController } from "../brokers/reaches-controller.ts"
import { unfenceBroker, withOffline, withOfflineDirectories } from "../controller/brokers.ts"
import { withBothChanges } from "../controller/simultaneous-changes.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"
import { decideHeartbeat } from "./brokers.ts"

/** One of a broker's disks fails, and its heartbeats report that (KIP-858). */
export function diskFailureActions(kraft: Kraft): Action<KraftCluster>[] {
  const { kafka, rules } = kraft
  const rule = "kraft.failed-directory"

  const failDisk = failDiskAction<KraftCluster>(kafka, rule, (draft, broker, partition) => {
    recordFailure(kafka, draft, broker, "other")
    if (hasOneDirectory(rules) || hasLastDirectory(kafka, draft, broker))
      return stopBroker(kafka, draft, broker, "crashed", "atOnce")
    stopReplica(draft, broker, partition)
    const follower = draft.followers[broker]
    if (follower) follower.hasFailedDisk = true
  })

  // The heartbeat that first reports the failed directory. It is possible while the registration's `offline` replicas differ from
  // the broker's, unless that heartbeat would begin or end a shutdown, or make the controller throw. `withOfflineDirectories` only
  // notes the replicas in the registration, and `withOffline` also takes them out of their ISRs. If the same heartbeat unfences the
  // broker, `withBothChanges` applies the records of the two decisions one after the other.
  const report = action<KraftCluster, { readonly broker: BrokerId }>("ReportOfflineReplicas", {
    kind: "protocol",
    cites: [rule, "kraft.unfencing-report"],
    choices: kafka.brokers.map((broker) => ({ broker })),
    guard(state, { broker }) {
      const registration = newestVersion(state).metadata.brokers[broker]
      if (registration === undefined || registration.epoch !== state.brokers[broker]?.brokerEpoch) return false
      if (sameData(registration.offline ?? {}, findOfflineReplicas(kafka, state, broker))) return false
      const outcome = decideHeartbeat(kraft, state, broker)
      return (
        outcome !== "beginsToStop" &&
        outcome !== "stops" &&
        outcome !== "throws" &&
        reachesController(kraft, state, broker)
      )
    },
    effect(draft, { broker }) {
      const { metadata } = newestVersion(draft)
      const offline = findOfflineReplicas(kafka, draft, broker)
      const { unreported } = draft.followers[broker] ?? {}
      const unfences = decideHeartbeat(kraft, draft, broker) === "unfences" && !reportsFirst(rules)
      const reported = withOffline(rules, metadata, broker, offline, unreported)
      if (unfences) {
        // Kafka decides both from the state before the heartbeat, in which a fenced broker leads nothing.
        const unfenced = withOfflineDirectories(
          rules,
          unfenceBroker(rules, metadata, broker),
          broker,
          offline,
          unreported,
        )
        append(draft, withBothChanges(metadata, unfenced, reported))
      } else append(draft, reported)
      if (!draft.controller.sessions.includes(broker)) draft.controller.sessions.push(broker)
    },
  })

  return [failDisk, report]
}

const findOfflineReplicas = (
  { partitions }: Kafka,
  { replicas }: Pick<KraftCluster, "replicas">,
  broker: BrokerId,
): Record<PartitionName, number> =>
  Object.fromEntries(
    partitions.flatMap((partition) => {
      const replica = replicas[replicaName(broker, partition)]
      return replica?.isOffline ? [[partition, replica.topicId]] : []
    }),
  )

/** Before KIP-858 a broker had one log directory, and stopped with it. */
const hasOneDirectory = ({ failedDirectory }: KraftBehaviour): boolean => failedDirectory === "stopsBroker"

/** A fix that no release has: a heartbeat with a newly failed directory does not unfence its broker (`unfenced-offline-leader`). */
const reportsFirst = ({ unfencingReport }: KraftBehaviour): boolean => unfencingReport === "reportFirst"
