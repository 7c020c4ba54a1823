import { type Model, type RunFocus, retrace, sampleRuns, type Violation } from "../../../engine/index.ts"
import type { Step } from "../../../engine/step.ts"
import { hasStoredTrace, readStoredTrace } from "../../../formats/trace/stored.ts"
import { searchCell } from "./search-cell.ts"
import { countSpentBudgets, type ScenarioVariation, type SearchFinding, type SubjectBuilder } from "./subjects.ts"
import type { SweepCell } from "./sweep.ts"

/** The effort of one control. It has only the few faults of one counterexample, so this takes about a second. */
const limits = { runsFromTrace: 60, freshRuns: 120, evaluations: 10_000, states: 100_000 } as const

/**
 * Whether the original rules violate the same property, with no faults beyond those of a finding under a user's rules. Only then
 * can a known bug explain that finding. A harmless rule may elect another leader, so the same steps need not work.
 */
export function failsWithOriginalRules(
  subjects: SubjectBuilder,
  { variation, violation }: SearchFinding,
  bugId: string,
  shouldStop: () => boolean,
): boolean {
  const original = subjects({ ...variation, originalRules: true })
  if (original === undefined) return false
  // Without a replaced rule, both are the same model.
  if (original === subjects(variation)) return true
  if (retrace(original.model, original.properties, violation) !== undefined) return true
  if (storedTraceCovers(original.model, violation, bugId)) return true

  const budgets = Object.fromEntries(countSpentBudgets(original.model, violation.steps))
  const narrowed: ScenarioVariation = { ...variation, budgets, originalRules: true }
  const subject = subjects(narrowed) ?? original
  const properties = subject.properties.filter(({ name }) => name === violation.property)
  const someRunFails = (runs: number, focus: RunFocus): boolean => {
    const options = { strategy: "events", seed: 1, from: 0, to: runs, focus, shouldStop } as const
    return sampleRuns(subject.model, properties, options).violation !== undefined
  }
  const favoured = Object.keys(budgets)
  if (someRunFails(limits.runsFromTrace, { favoured, opening: violation.steps })) return true
  if (someRunFails(limits.freshRuns, { favoured })) return true
  const cell: SweepCell = {
    of: "faults",
    number: 0,
    variation: narrowed,
    evaluationsMax: limits.evaluations,
    statesMax: limits.states,
  }
  return searchCell({ ...subject, properties }, cell, shouldStop).violation !== undefined
}

/** Whether the bug's own trace violates that property, and needs no other fault type. */
function storedTraceCovers(model: Model<object>, { property, steps }: Violation, bugId: string): boolean {
  const name = `bugs/${bugId}`
  if (!hasStoredTrace(name)) return false
  const stored = readStoredTrace(name)
  const isFault = ({ action }: Step): boolean => model.actions.find((one) => one.name === action)?.kind === "fault"
  const spent = countSpentBudgets(model, steps)
  const needed = countSpentBudgets(model, stored.steps.filter(isFault))
  return stored.property === property && [...needed.keys()].every((budget) => spent.has(budget))
}
