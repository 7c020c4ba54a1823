import type { ServedCluster } from "../../../serve/index.ts"
import type { Scene } from "../core/scene.ts"
import type { Specification } from "../judge/specification.ts"
import type { Setup } from "../options/setup.ts"
import type { Journal } from "./journal.ts"

/** The options, and what the search has chosen for one run. */
export interface RunSetup extends Setup, Pick<Specification, "learnt" | "waits"> {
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
export interface Stage extends Scene {
  readonly setup: RunSetup
  readonly cluster: ServedCluster
  readonly journal: Journal
}
