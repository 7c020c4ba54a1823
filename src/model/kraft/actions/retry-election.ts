import type { Retry } from "../../extension.ts"
import { unlessItThrows } from "../controller/directories.ts"
import { withChange } from "../controller/elections.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

/**
 * The active controller repeats the election of a partition without a leader. This runs when an action that a user has
 * added calls `decideAgain`. An empty change is enough, because every change of a partition holds an election. The
 * result is appended only if it has a leader.
 */
export const retryElection = ({ isActive, rules }: Kraft): Retry<KraftCluster> => ({
  isReady: isActive,
  decide(draft, partition) {
    const { metadata } = newestVersion(draft)
    if (metadata.partitions[partition]?.leader !== null) return
    const decision = unlessItThrows(rules, metadata, withChange(rules, metadata, partition, {}))
    if (typeof decision !== "string" && decision.partitions[partition]?.leader !== null) append(draft, decision)
  },
})
