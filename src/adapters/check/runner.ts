// Makes single runs for a check, and remembers what they have shown of the adapter: its known failures, and whether it is deterministic.

import { runCluster } from "../cluster/run.ts"
import { newNodeReplay, replayWrittenRun } from "../nodes/run/replay.ts"
import { runNodes } from "../nodes/run/run.ts"
import { type AdapterConnection, AdapterError } from "../protocol/connection.ts"
import type { AdapterRun, AdapterRunLimits, FinishedAdapterRun } from "../result/finished-run.ts"
import { describeNondeterminism } from "./determinism.ts"
import { KnownFailures, type KnownHits } from "./known.ts"
import { replayRuns } from "./plan.ts"
import type { SavedAdapterRun } from "./saved-run.ts"

/** Each detour around a known failure makes the run again from its start. */
const detoursMax = 4

const passedAgainNote = "The adapter is not deterministic: the same events did not fail a second time."

/** A run of the search. Its `failure` is never a known one; `hits` lists those. */
export type SearchedRun = FinishedAdapterRun & { readonly hits?: KnownHits }

/** All workers of a check share one runner. Each method takes the connection of the worker that calls it. */
export class AdapterRunner {
  readonly known = new KnownFailures()
  readonly limits: AdapterRunLimits
  #nondeterminism: string | undefined

  constructor(limits: AdapterRunLimits) {
    this.limits = limits
  }

  /** The note that says where the adapter was not deterministic. */
  get nondeterminism(): string | undefined {
    return this.#nondeterminism
  }

  /** Throws if the cluster does not start. */
  async makeRun(
    connection: AdapterConnection,
    run: AdapterRun,
    makeNodeRun: ReturnType<typeof newNodeReplay> = runNodes,
    limits = this.limits,
  ): Promise<FinishedAdapterRun> {
    async function addLog(error: unknown): Promise<void> {
      if (error instanceof AdapterError) error.message += (await connection.readLog?.()) ?? ""
    }
    try {
      const finished = await (run.subject === "nodes"
        ? makeNodeRun(connection, run, limits)
        : runCluster(connection, run, limits))
      await addLog(finished.failure)
      return finished
    } catch (error) {
      await addLog(error)
      throw error
    }
  }

  /** Replays the run of a file. `violated` is the rule that the file names, which a run written by hand does not. */
  replay(connection: AdapterConnection, run: AdapterRun, violated: string | undefined): Promise<FinishedAdapterRun> {
    return this.makeRun(connection, run, violated === undefined ? replayWrittenRun : newNodeReplay(true))
  }

  /** Replays the run of a known failure, to see whether it still fails with this adapter. */
  async addKnown(connection: AdapterConnection, file: string, { run, ...saved }: SavedAdapterRun): Promise<void> {
    // A whole cluster may have real timers, so its run gets several attempts to fail. Single nodes are deterministic, and
    // get one.
    for (let left = run.subject === "nodes" ? 1 : replayRuns; ; left -= 1) {
      const finished = await this.makeRun(connection, run, newNodeReplay(false))
      const { failure } = finished
      if (failure instanceof AdapterError) {
        failure.message += `\nThat was in the known run ${file}. Only a violation can be a known failure.`
        throw failure
      }
      if (failure || left === 1 || this.limits.shouldStop()) return this.known.add(file, saved, finished)
    }
  }

  /** The known files that have the failure of this run. */
  matchKnown(connection: AdapterConnection, finished: FinishedAdapterRun): Promise<readonly string[]> {
    return this.known.match(finished, (run) => this.makeRun(connection, run))
  }

  /** Goes around known failures where it can. The run that it returns has none of them, so it replays and shrinks on its own. */
  async makeSearchRun(
    connection: AdapterConnection,
    planned: AdapterRun,
    limits: AdapterRunLimits,
  ): Promise<SearchedRun> {
    const files: string[] = []
    let finished = await this.makeRun(connection, planned, runNodes, limits)
    for (let detours = 0; ; detours += 1) {
      const matching = await this.matchKnown(connection, finished)
      files.push(...matching)
      if (matching.length === 0 || finished.detour === undefined || detours === detoursMax) {
        const failure = matching.length === 0 ? finished.failure : undefined
        return { ...finished, failure, hits: { files, endedBy: matching } }
      }
      finished = await this.makeRun(connection, finished.detour, runNodes, limits)
    }
  }

  /** Makes a run again if it should be deterministic, and notes if it is not. */
  async repeat(connection: AdapterConnection, first: FinishedAdapterRun): Promise<FinishedAdapterRun | undefined> {
    if (first.listSteps === undefined || this.limits.shouldStop()) return undefined
    const again = await this.makeRun(connection, first.run).catch(() => undefined)
    // In a shared program, another cluster may have ended the program, so a new failure says nothing about determinism.
    const isCutShort = this.limits.shouldStop() || (connection.sharesProgram && again?.failure && !first.failure)
    if (again === undefined || isCutShort) return again
    // The steps of a counterexample are the more useful ones to name.
    if (this.#nondeterminism === undefined || first.failure)
      this.#nondeterminism = describeNondeterminism(first, again) ?? this.#nondeterminism
    return again
  }

  /**
   * Checks that the shrunk failure is deterministic, by comparing the steps of two runs. A failure that shrinking could
   * not improve may have forgotten its steps, and then needs one more run to get them.
   */
  async repeatFailure(connection: AdapterConnection, failed: FinishedAdapterRun): Promise<void> {
    const withSteps = failed.listSteps ? failed : await this.makeRun(connection, failed.run).catch(() => undefined)
    if (withSteps === undefined) return
    await this.repeat(connection, withSteps)
    if (withSteps.failure === undefined && !this.limits.shouldStop()) this.#nondeterminism ??= passedAgainNote
  }
}
