import type { RunTally, Watch } from "../report.ts"
import type { Shard } from "./count/tally.ts"
import type { RunOptions } from "./run-setup.ts"
import type { RunCrew } from "./threads/shared-runs.ts"

/** Options of `explore`. */
export interface ExploreOptions extends RunOptions, Partial<Watch> {
  /** How many runs to make. 1,000 by default. */
  readonly runs?: number
  /** The same seed gives the same report. A whole number from -2,147,483,648 to 2,147,483,647; 1 by default. */
  readonly seed?: number
  /** Repeats one run: `violation.path` of a report with the same seed and options. */
  readonly path?: string
  /** How many distinct states to count at most, which limits memory. 1,000,000 by default. */
  readonly statesSeenMax?: number
  /** Runs to make after the first violation, to find a shorter one. By default twice as many as before it, from 500 to 8,000. */
  readonly extraRuns?: number
  /** Other threads that make runs together with the calling one. The report is the same. None by default. */
  readonly crew?: RunCrew
  /** Makes only a part of the runs. The report then has a `tally`. */
  readonly shard?: Shard
  /** Merges the tallies of all shards, in order, instead of making runs. All other options must match the shards'. */
  readonly tallies?: Iterable<RunTally>
}
