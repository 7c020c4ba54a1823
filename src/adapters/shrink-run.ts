import { shrink } from "../commands/lockstep/shrink.ts"
import type { AdapterEvents, AdapterRun, FinishedAdapterRun } from "./finished-run.ts"
import { haveSameSymptom } from "./symptom.ts"

/** Makes the runs of a shrinker. */
export interface ShrinkBudget {
  isSpent(): boolean
  /** Undefined if the run could not be made, or has a known failure. */
  tryRun(run: AdapterRun): Promise<FinishedAdapterRun | undefined>
}

const listSingles = (events: AdapterEvents): readonly AdapterEvents[] => events.map((event) => [event])

/** The shortest and simplest run that fails in the same way. */
export async function shrinkAdapterRun(failed: FinishedAdapterRun, budget: ShrinkBudget): Promise<FinishedAdapterRun> {
  let best = failed
  const tried = new Set<string>()
  const withEvents = (events: AdapterEvents): AdapterRun => ({ ...best.run, events }) as AdapterRun

  async function attempt(run: AdapterRun, isSimpler = false): Promise<AdapterEvents | undefined> {
    const key = JSON.stringify(run)
    if (tried.has(key) || budget.isSpent()) return undefined
    tried.add(key)
    const finished = await budget.tryRun(run)
    if (finished === undefined || !haveSameSymptom(finished, best)) return undefined
    if (isSimpler || finished.run.events.length < best.run.events.length) best = finished
    return finished.run.events
  }

  /** One pass. After a success it continues at the same place, since the earlier changes have just failed. */
  async function simplify(): Promise<void> {
    let runs = [...best.listSimplerRuns()]
    for (let at = 0; at < runs.length && !budget.isSpent(); ) {
      if (await attempt(runs[at] as AdapterRun, true)) runs = [...best.listSimplerRuns()]
      else at += 1
    }
  }

  /** Such as a crash and its restart, of which neither can go alone. */
  async function dropPair(): Promise<void> {
    for (const events of best.listSpellings())
      for (const [at, first] of events.entries())
        for (const second of events.slice(at + 1, -1))
          if (budget.isSpent() || (await attempt(withEvents(events.filter((one) => one !== first && one !== second)))))
            return
  }

  const runner = { parts: listSingles, run: (events: AdapterEvents) => attempt(withEvents(events)) }
  for (let before: FinishedAdapterRun | undefined; before !== best; ) {
    before = best
    for (const at of best.listSpellings().keys())
      await shrink(best.listSpellings()[at] ?? [], runner, Number.POSITIVE_INFINITY)
    await simplify()
    if (before === best) await dropPair()
  }
  return best
}
