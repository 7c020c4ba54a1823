// The library's types lead here. They must not lead to `host.ts`, which needs the types of Node.

import type { Finding } from "../../report/report.ts"
import type { Counterexample } from "../../search/report.ts"

export interface CheckFinding extends Finding {
  /** Absent for a tolerated loss, of which a search only counts the runs. */
  readonly counterexample?: Counterexample
}
