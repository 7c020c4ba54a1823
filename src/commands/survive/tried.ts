import type { Failure } from "./failures.ts"
import type { Layout } from "./layout.ts"
import type { Placement } from "./placements.ts"
import { byHarm, type Fate, fateOf } from "./runs/outcome.ts"
import { after, presentRun, type Run } from "./runs/run.ts"

/** One way in which a failure happens to a partition, and what it leads to. */
export interface Tried {
  readonly run: Run
  readonly fate: Fate
}

/** Lets a failure happen to a partition in each way. An incident that cannot happen is left out. */
export function tried(layout: Layout, placement: Placement, { cases }: Failure): readonly Tried[] {
  const start = presentRun(layout, placement)
  return cases(start).map((incidents) => {
    const needsEnsemble = incidents.some(({ servers }) => servers.some(({ kind }) => kind === "zookeeper"))
    const first = needsEnsemble ? presentRun(layout, placement, true) : start
    const run = incidents.reduce((now, incident) => after(now, incident) ?? now, first)
    return { run, fate: fateOf(run) }
  })
}

/** The way that does most harm. Of equal ways, the longest shows the most: a rolling restart up to its last broker. */
export const worstWay = (ways: readonly Tried[]): Tried | undefined =>
  ways.toSorted((a, b) => byHarm(a.fate, b.fate) || b.run.story.length - a.run.story.length)[0]
