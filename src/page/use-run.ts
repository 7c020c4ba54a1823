import { useMemo, useRef, useState } from "preact/hooks"
import type { Step } from "../engine/index.ts"
import type { Explorer, ExplorerRun, ExplorerViolation, PossibleStep } from "../formats/picture/explorer.ts"
import type { TraceDiagram } from "../formats/picture/picture.ts"
import { createExplorer } from "./models.ts"
import type { TracePage } from "./page-data.ts"

/** What the page shows: the trace that it was written for, or a run that its reader has taken from there. */
export interface ShownRun {
  readonly picture: TraceDiagram
  readonly broken: readonly ExplorerViolation[]
  readonly own: ExplorerRun | undefined
}

/** The run on the page, and how a reader changes it. Each change returns the number of its last step. */
export interface RunControl extends ShownRun {
  /** What could happen after a step; undefined where the page cannot run the model. */
  readonly choicesAfter: (number: number) => readonly PossibleStep[] | undefined
  readonly take: (after: number, step: Step) => number
  readonly heal: (after: number) => number
  readonly reset: () => void
}

export function useRun({ picture, isBroken, violatingStep: number, says, model }: TracePage): RunControl {
  const written = useMemo((): ShownRun => {
    return { picture, broken: isBroken ? [{ number, name: model.property, says }] : [], own: undefined }
  }, [picture, isBroken, number, says, model])
  const [shown, setShown] = useState(written)
  // Building a model takes a moment, so it waits until somebody wants to run it.
  const known = useRef<{ readonly explorer: Explorer | undefined }>(null)
  const explorer = (): Explorer | undefined => {
    known.current ??= { explorer: createExplorer(model) }
    return known.current.explorer
  }
  const stepsUpTo = (number: number): readonly Step[] => shown.picture.steps.slice(0, number).map(({ step }) => step)

  function show(own: ExplorerRun | undefined, number: number): number {
    const running = explorer()
    if (running === undefined || own === undefined) return number
    const drawn = running.draw(own)
    setShown({ picture: drawn, broken: running.judge(own), own })
    return drawn.steps.length
  }

  return {
    ...shown,
    choicesAfter: (number) => explorer()?.next(stepsUpTo(number)),
    take: (after, step) => show({ steps: [...stepsUpTo(after), step] }, after),
    heal: (after) => show(explorer()?.healed(stepsUpTo(after)), after),
    reset: () => setShown(written),
  }
}
