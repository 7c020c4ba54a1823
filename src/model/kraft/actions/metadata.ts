import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { reachesController } from "../brokers/reaches-controller.ts"
import { readMetadata } from "../brokers/read-metadata.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"

interface Choice {
  readonly broker: BrokerId
}

/**
 * A broker reads committed metadata: either the next batch alone, as a broker does that keeps up, or all batches up to
 * the newest as one change, as a broker does that has fallen behind.
 */
export const readMetadataAction = (kraft: Kraft): Action<KraftCluster> =>
  action<KraftCluster, Choice & { readonly upTo: "next" | "newest" }>("ReadMetadata", {
    kind: "protocol",
    cites: [
      "kraft.metadata-delta",
      "kraft.partition-change",
      "kraft.older-change",
      "kafka.lower-min-isr",
      "kraft.raised-min-isr",
      "kraft.stopping-follower",
      "kraft.added-replica-directory",
      "kraft.removed-replica",
      "kraft.cleared-topics",
      "kraft.stray-replicas",
      "kraft.snapshot-load",
    ],
    choices: kraft.kafka.brokers.flatMap((broker) => (["next", "newest"] as const).map((upTo) => ({ broker, upTo }))),
    guard(state, { broker, upTo }) {
      const { committed } = state.metadataLog
      const position = state.followers[broker]?.position ?? null
      if (!isUp(state, broker) || state.brokers[broker]?.brokerEpoch === null) return false
      if (!reachesController(kraft, state, broker)) return false
      return upTo === "newest" ? (position ?? -1) < committed : position !== null && position + 1 < committed
    },
    effect(draft, { broker, upTo }) {
      const { committed } = draft.metadataLog
      const position = draft.followers[broker]?.position ?? committed
      readMetadata(kraft.kafka, kraft.rules, draft, broker, upTo === "newest" ? committed : position + 1)
    },
  })

/**
 * The quorum has deleted the records that a broker would read next, because a snapshot has them. So the broker loads the snapshot,
 * and compares it with what it knew.
 */
export const loadSnapshot = (kraft: Kraft): Action<KraftCluster> =>
  action<KraftCluster, Choice>("LoadSnapshot", {
    kind: "fault",
    spends: "snapshotsLoaded",
    cites: ["kraft.snapshot-load", "kraft.removal-in-snapshot"],
    choices: kraft.kafka.brokers.map((broker) => ({ broker })),
    guard: (state, { broker }) => {
      const position = state.followers[broker]?.position ?? null
      if (position === null || position >= state.metadataLog.committed) return false
      return isUp(state, broker) && reachesController(kraft, state, broker)
    },
    effect: (draft, { broker }) =>
      readMetadata(kraft.kafka, kraft.rules, draft, broker, draft.metadataLog.committed, "snapshot"),
  })
