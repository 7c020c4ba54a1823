// Runs a failure on one partition. A failure such as "1 broker" has several cases, one for each broker that can make a
// difference.

import type { ClusterLayout } from "../../deployment/layout.ts"
import type { ClusterFailure } from "./failures.ts"
import type { PartitionPlacement } from "./placements.ts"
import { byHarm, type PartitionOutcome, probeRun } from "./runs/outcome.ts"
import { applyOutageEvent, type PartitionRun, startCurrentRun } from "./runs/run.ts"

/** One way in which a failure happens to a partition, and what it leads to. */
export interface FailureCase {
  readonly run: PartitionRun
  readonly outcome: PartitionOutcome
}

/** Lets a failure happen to a partition in each way. An event that cannot happen is left out. */
export function runFailureCases(
  layout: ClusterLayout,
  placement: PartitionPlacement,
  { cases }: ClusterFailure,
): readonly FailureCase[] {
  const start = startCurrentRun(layout, placement)
  return cases(start).map((outageEvents) => {
    // The model has a single ZooKeeper server, which is faster, unless a case needs the whole ensemble.
    const needsEnsemble = outageEvents.some(({ servers }) => servers.some(({ kind }) => kind === "zookeeper"))
    const first = needsEnsemble ? startCurrentRun(layout, placement, true) : start
    const run = outageEvents.reduce((now, outageEvent) => applyOutageEvent(now, outageEvent) ?? now, first)
    return { run, outcome: probeRun(run) }
  })
}

/**
 * The case that does most harm. Of equal cases it takes the longest, such as a rolling restart up to its last broker.
 */
export const findWorstCase = (cases: readonly FailureCase[]): FailureCase | undefined =>
  cases.toSorted((a, b) => byHarm(a.outcome, b.outcome) || b.run.timeline.length - a.run.timeline.length)[0]
