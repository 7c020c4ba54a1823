import type { ChaosCluster } from "../cluster/interface.ts"
import type { ChaosRunContext } from "../core/run-context.ts"
import type { RunSpecification } from "../judge/specification.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import type { KafkaRunJournal } from "./journal.ts"

/** The options, and what the search has chosen for one run. */
export interface KafkaRunSetup
  extends ChaosSetup,
    Pick<RunSpecification, "profile" | "inferred" | "waits" | "skipsProbe"> {
  /** The seconds for which a start keeps a processor busy. */
  readonly startCost?: number | undefined
  /** Generated ids count on from here, if the application remembers those of earlier runs. */
  readonly idsAfter?: number | undefined
  /** At least so many inputs are generated. */
  readonly inputsMin?: number | undefined
  /** Above 0, the partitions get their inputs in another order. */
  readonly interleaving?: number | undefined
}

/** What the parts of a run on Kafka work with. */
export interface KafkaRunContext extends ChaosRunContext {
  readonly setup: KafkaRunSetup
  readonly cluster: ChaosCluster
  readonly journal: KafkaRunJournal
}
