import type { Kafka } from "../broker/index.ts"
import type { Rules } from "./controller/elections.ts"
import type { KraftCluster } from "./state.ts"

/** The brokers of a cluster, and how its controller behaves. */
export interface Kraft {
  readonly kafka: Kafka
  readonly rules: Rules
  /** Whether some controller is active, so that requests have an answer. */
  isActive(state: Pick<KraftCluster, "controller">): boolean
}
