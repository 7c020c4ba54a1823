// Decides which steps of a run are on the page. A folded section shows only those that matter.

import type { DiagramStep, DrawnStep } from "../formats/picture/picture.ts"
import type { DrawnRun } from "../formats/picture/run.ts"
import { findPartitions } from "./partitions.ts"

/** A section with its steps. The steps before the first heading have a section without a title. */
export interface ShownSection<S extends DrawnStep = DrawnStep> {
  readonly title?: string
  /** The number of steps before it. */
  readonly after: number
  readonly shown: readonly S[]
  /** The mark of the worst harm among its steps. */
  readonly mark?: string | undefined
  /** Set if it has steps to fold. */
  readonly fold?: { readonly count: number; readonly isFolded: boolean }
}

export const listHarmed = ({ harms }: Pick<DrawnRun, "harms">): readonly string[] => [
  ...new Set(harms.flatMap(({ partition }) => partition ?? [])),
]

/** `toggled` has the indexes of the sections that the reader has folded or unfolded. The selected step is always shown. */
export function foldSections(run: DrawnRun, toggled: ReadonlySet<number>, selected: number): readonly ShownSection[] {
  const { picture, harms } = run
  const harmed = listHarmed(run)
  // A folded section shows faults and harms. It also shows a step that is not routine, unless that names only unharmed partitions.
  function matters({ number, kind, isRoutine, says }: DiagramStep): boolean {
    if (kind === "fault" || harms.some(({ step }) => step === number)) return true
    const named = findPartitions(says)
    return !isRoutine && (harmed.length === 0 || named.length === 0 || named.some((one) => harmed.includes(one)))
  }
  const first = run.sections[0]?.after ?? picture.steps.length
  return [
    { after: 0, shown: picture.steps.slice(0, first) },
    ...run.sections.map(({ title, after, isFolded: isAtFirst }, index): ShownSection => {
      const end = run.sections[index + 1]?.after ?? picture.steps.length
      const steps = picture.steps.slice(after, end)
      const count = steps.filter((step) => !run.isByEvent && !matters(step)).length
      // The result begins with the section without a title, so this one has the index `index + 1` in it.
      const isFolded = isAtFirst !== toggled.has(index + 1)
      return {
        title,
        after,
        shown: isFolded ? steps.filter((step) => matters(step) || step.number === selected) : steps,
        mark: harms.find(({ step }) => step > after && step <= end)?.mark,
        ...(count > 0 && { fold: { count, isFolded } }),
      }
    }),
  ]
}
