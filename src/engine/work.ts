// Counts how often the model's code runs, and for what. A report shows only the steps of the runs, although a check also builds clusters,
// probes them with clients and blames known bugs. Unlike times, these counts are the same on every machine, so tests can limit them.
//
// They depend on what a thread has cached. So no result may depend on them, and no report contains them.

/** The work that one purpose has taken, without that of other purposes inside it. */
export interface Work {
  /** How often something was done for this purpose. */
  times: number
  guards: number
  effects: number
}

/** By purpose. `other` has all that is done outside `workFor`. */
export type WorkCounts = Readonly<Record<string, Readonly<Work>>>

const noWork = (): Work => ({ times: 0, guards: 0, effects: 0 })

let byPurpose: Record<string, Work> = {}
let current = noWork()

export function countGuard(): void {
  current.guards += 1
}

export function countEffect(): void {
  current.effects += 1
}

/** Books the work of a function on a purpose. */
export function workFor<T>(purpose: string, run: () => T): T {
  const outer = current
  current = byPurpose[purpose] ?? noWork()
  byPurpose[purpose] = current
  current.times += 1
  try {
    return run()
  } finally {
    current = outer
  }
}

/** Runs a function, and returns the work that this thread has done for it. */
export function countWork<T>(run: () => T): { readonly result: T; readonly work: WorkCounts } {
  const outer = byPurpose
  byPurpose = {}
  try {
    return { result: workFor("other", run), work: byPurpose }
  } finally {
    byPurpose = outer
  }
}
