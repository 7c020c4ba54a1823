/** Quorate 0.4.0 and earlier allowed some steps of brokers that Kafka does not take. Their traces still have them. */

import type { Step } from "../../../engine/index.ts"
import { type BrokerId, replicaName } from "../../../model/broker/index.ts"
import type { ReplicaPair } from "../../../model/broker/replica/state.ts"
import type { KraftCluster } from "../../../model/kraft/state.ts"
import { replaceFormerQuorumStep } from "./quorum.ts"

/**
 * Called when an old trace is read, for a step that today's model refuses. Returns the steps to run in its place, which
 * are none if its effect has happened already. Undefined if no version allowed the step.
 */
export function replaceFormerStep(state: KraftCluster, step: Step): readonly Step[] | undefined {
  const { broker, follower, partition } = (step.choice ?? {}) as ReplicaPair & { readonly broker: BrokerId }
  const hasShutDown = (one: BrokerId): boolean =>
    state.brokers[one]?.status === "crashed" && state.followers[one]?.stoppedCleanly !== null
  switch (step.action) {
    // A broker that leads nothing stops with its first heartbeat.
    case "SendHeartbeat":
    case "ReadMetadata":
    case "CheckpointHighWatermarks":
    case "StopWithoutController":
      return hasShutDown(broker) ? [] : undefined
    // A broker that shuts down does not fetch once it is outside the ISR.
    case "HandleFetch":
    case "HandleFetchResponse":
    case "RetryFetch": {
      const isStopping = state.brokers[follower]?.shutdown != null
      const hasFetcher = state.replicas[replicaName(follower, partition)]?.fetcher != null
      return hasShutDown(follower) || (isStopping && !hasFetcher) ? [] : undefined
    }
    default:
      return replaceFormerQuorumStep(state, step)
  }
}
