import type { Chance, Step } from "../../../engine/index.ts"
import { shortenPrefix } from "../../../engine/random/shorten-prefix.ts"
import { listChangedRules, undoRules } from "./changed-rules.ts"
import type { Allotment } from "./guidance.ts"
import { runsInJob } from "./jobs.ts"
import { drawMoreBudgets, type Runs, usualDepth } from "./parts.ts"
import type { Plan } from "./plan.ts"
import { type Subjects, spentIn, type Variation } from "./subjects.ts"

/** A fix may mask what a changed rule breaks. So this share of the tasks begins with no known bug fixed. */
const unfixedShare = 0.25
/** The share of the tasks that leave out the events which the difference does not need. The harm may need them. */
const shortenedShare = 0.5
const raceShare = 0.25

/** Draws the tasks that continue a run from its difference. `corrected` are the known bugs that their job fixes. */
export function* drawDirectedRuns(
  plan: Plan,
  subjects: Subjects,
  { from, runs }: Allotment,
  corrected: readonly string[],
  chance: Chance,
): Iterable<Runs> {
  const subject = subjects(from.variation, true)
  if (subject === undefined) return
  const whole = from.steps.slice(0, from.length)
  let shortened: readonly Step[] | undefined
  const shorten = (): readonly Step[] => {
    const original = subjects(undoRules(plan, from.variation, listChangedRules(plan)), true)
    return original ? shortenPrefix(subject.model, original.model, whole, from.signature) : whole
  }
  for (let left = runs; left > 0; left -= runsInJob) {
    const isShortened = chance.happens(shortenedShare)
    if (isShortened) shortened ??= shorten()
    const prefix = (isShortened && shortened) || whole
    const spent = Object.fromEntries(spentIn(subject.model, prefix))
    const narrows = plan.propertyNames === null && chance.happens(0.3)
    const base = narrows ? spent : from.variation.budgets
    const drawn: Variation = {
      ...from.variation,
      ...(base && chance.happens(narrows ? 1 : 0.7) && { budgets: drawMoreBudgets(plan, base, chance) }),
      corrected: chance.happens(unfixedShare) ? [] : [...new Set([...from.variation.corrected, ...corrected])],
    }
    const strategy = chance.happens(raceShare) ? "races" : "events"
    const part = strategy === "races" ? plan.system.quorum?.(subject.config)?.actions : undefined
    const isInPart = part?.includes(prefix.at(-1)?.action ?? "")
    yield {
      variation: subjects(drawn, true) === undefined ? from.variation : drawn,
      strategy,
      runs: Math.min(left, runsInJob),
      depth: plan.depth ?? prefix.length + usualDepth,
      seed: chance.below(2 ** 31),
      focus: {
        prefix,
        ...(chance.happens(0.5) && { favoured: Object.keys(spent) }),
        ...(part && isInPart && { part }),
      },
    }
  }
}
